import { diskMessagesKo } from '#core/base/disk-messages.ts';
import { kafkaErrorsKo } from '../kafka-errors-ko.ts';
import { labDamageKo } from '../lab-damage-ko.ts';
import { labFailuresKo } from '../lab-failures-ko.ts';
import { labPacksKo } from '../lab-packs-ko.ts';
import { laterKafkaErrorsKo } from '../later-kafka-errors-ko.ts';
import { pathMessagesKo } from './path-ko.ts';
import { snapshotMessagesKo } from './snapshot-ko.ts';
import { zipMessagesKo } from './zip-ko.ts';

/** Korean templates for the messages that core creates, by key. See core/base/message.ts. */
export const errorsKo: { readonly [key: string]: string } = {
  ...snapshotMessagesKo,
  ...pathMessagesKo,
  ...diskMessagesKo,
  'lab.kafka': '{code} {name}: {reason}',
  ...labDamageKo,
  ...labFailuresKo,
  ...labPacksKo,
  ...kafkaErrorsKo,
  ...laterKafkaErrorsKo,
  ...zipMessagesKo,
};

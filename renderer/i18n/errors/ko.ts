import { diskMessagesKo } from '#core/base/disk-messages.ts';
import { abortMessagesKo } from '#core/lab/cluster/transactions/abort-messages.ts';
import { compareMessagesKo } from '#core/lab-api/texts/compare/compare-messages.ts';
import { recordMessagesKo } from '#core/lab-api/texts/record-messages.ts';
import { verifyMessagesKo } from '#core/lab-api/texts/verify-messages.ts';
import { violationMessagesKo } from '#core/lab-api/texts/violation-messages.ts';
import { directoryMessagesKo } from '#core/log/directory/directory-messages.ts';
import { connectionMessagesKo } from './connection-ko.ts';
import { corruptionMessagesKo } from './corruption-ko.ts';
import { decodeMessagesKo } from './decode-ko.ts';
import { diagnosisMessagesKo } from './diagnosis-ko.ts';
import { kafkaMessagesKo } from './kafka-ko.ts';
import { labMessagesKo } from './lab-ko.ts';
import { pathMessagesKo } from './path-ko.ts';
import { snapshotMessagesKo } from './snapshot-ko.ts';
import { zipMessagesKo } from './zip-ko.ts';

/** Korean templates for the messages that core creates, by key. See core/base/message.ts. */
export const errorsKo: { readonly [key: string]: string } = {
  ...directoryMessagesKo,
  ...abortMessagesKo,
  ...connectionMessagesKo,
  ...kafkaMessagesKo,
  ...labMessagesKo,
  ...snapshotMessagesKo,
  ...pathMessagesKo,
  ...diskMessagesKo,
  ...corruptionMessagesKo,
  ...decodeMessagesKo,
  ...diagnosisMessagesKo,
  ...zipMessagesKo,
  ...compareMessagesKo,
  ...recordMessagesKo,
  ...verifyMessagesKo,
  ...violationMessagesKo,
};

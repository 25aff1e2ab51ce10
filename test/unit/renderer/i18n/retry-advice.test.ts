/** An error seldom shows whether a write was stored, so each text that mentions a retry must be listed here with its reason. */
import { expect, it } from 'vitest';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import { ERROR_TEXTS } from '#core/protocol/errors.ts';
import { diagnosisMessagesKo } from '../../../../renderer/i18n/errors/diagnosis-ko.ts';
import { kafkaMessagesKo } from '../../../../renderer/i18n/errors/kafka-ko.ts';

const RETRY =
  /\b(retry|re-?send|repeat)\b|\b(try|send|call|write|commit|run)(ing)?\b[^.,;]* again|(재시도|재전송|반복)(하세요|해도|할 수)|다시 (시도|전송|보내|요청|호출)/i;

const REVIEWED = {
  'advises a retry that test/compat/advice/doctor-checks.ts runs on Kafka': [
    'diagnosis.client.end-timeout.description',
  ],
  'warns against a retry': [
    'kafka.NOT_LEADER_OR_FOLLOWER.hint',
    'kafka.REQUEST_TIMED_OUT.hint',
    'kafka.NETWORK_EXCEPTION.hint',
    'kafka.NOT_ENOUGH_REPLICAS_AFTER_APPEND.hint',
    'kafka.INVALID_TXN_STATE.hint',
    'diagnosis.lateAbort.advice',
  ],
  'describes the client’s own retries': [
    'diagnosis.gap.lost.advice',
    'diagnosis.client.idempotence-config.description',
  ],
};

it('mentions a retry only in the reviewed texts about errors and findings, in both languages', () => {
  const texts = [
    ...Object.entries(ERROR_TEXTS).flatMap(([name, { description, hint }]) => [
      [`kafka.${name}.description`, description],
      [`kafka.${name}.hint`, hint],
    ]),
    ...[diagnosisMessage.templates, diagnosisMessagesKo, kafkaMessagesKo].flatMap(Object.entries),
  ];
  const keys = texts.filter(([, text]) => RETRY.test(text ?? '')).map(([key]) => key);
  expect(new Set(keys)).toEqual(new Set(Object.values(REVIEWED).flat()));
});

import { expect, it } from 'vitest';
import { CLIENT_TABLES } from '#core/config/client/profile-tables.ts';
import { explainError } from '#core/doctor/errors/explain-error.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import { ERROR_TEXTS } from '#core/protocol/errors.ts';

/** These are also fields of the protocol or settings of brokers and topics, so they have one name whatever the client. */
const SHARED_NAMES = /^(transactional\.id|group\.(instance\.)?id|client\.id|compression\.type|sasl\..*)$/;
const JAVA_SETTINGS = Object.values(CLIENT_TABLES).flatMap((tables) => Object.keys(tables['4.x']));

it('names no client’s setting in a remedy, unless it also names the client', () => {
  const remedies = [
    ...Object.values(ERROR_TEXTS).flatMap(({ hint }) => hint ?? []),
    ...Object.entries(diagnosisMessage.templates).flatMap(([key, text]) =>
      /advice|description|shutdown/.test(key) && !/Java|Spring/.test(text) ? text : [],
    ),
  ];
  const named = remedies.flatMap((text) => text.match(/\w+(\.\w+)+/g) ?? []);
  expect(named).toContain('max.message.bytes');
  expect(named.filter((name) => JAVA_SETTINGS.includes(name) && !SHARED_NAMES.test(name))).toEqual([]);
});

it.each([
  ['org.apache.kafka.common.errors.RecordTooLargeException', ['max.request.size']],
  ['KafkaError{code=MSG_SIZE_TOO_LARGE,val=10}', ['message.max.bytes']],
  ['MESSAGE_TOO_LARGE', []],
])('names the settings of the client that wrote %j', (text, settings) => {
  const description = explainError(text)?.description.text;
  expect(description?.match(/max\.request\.size|message\.max\.bytes/g) ?? []).toEqual(settings);
});

it('names every cause of CORRUPT_MESSAGE that Kafka does, and no remedy', () => {
  expect(explainError('CORRUPT_MESSAGE')?.description).toMatchObject({
    key: 'kafka.CORRUPT_MESSAGE.description',
    text: expect.stringMatching(/CRC.*size.*otherwise corrupt.*without a key/),
  });
});

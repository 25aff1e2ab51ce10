/** Replays wire scenarios and compares the responses with recordings from Apache Kafka 4.3.1. */
import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { Transcript } from '../support/protocol/broker-under-test.ts';
import { SCENARIOS } from './scenarios/index.ts';
import { TRANSACTION_ERRORS } from './scenarios/transaction-errors.ts';

const RECORDED = new URL('../fixtures/wire/', import.meta.url);

function readRecordedResponses(name: string, transactionVersion: 1 | 2): readonly string[] {
  const file = new URL(`${name}.tv${transactionVersion}.json`, RECORDED);
  return (JSON.parse(fs.readFileSync(file, 'utf8')) as { lines: string[] }).lines;
}

describe.each([1, 2] as const)('transaction version %i', (transactionVersion) => {
  test.each(Object.entries(SCENARIOS).map(([name, scenario]) => ({ name, ...scenario })))(
    '$name: $title',
    async ({ name, fixtureName = name, config = {}, run }) => {
      const harness = await ReplayHarness.start({ transactionVersion, config });
      const transcript = new Transcript();
      await run(harness, transcript, transactionVersion);
      expect(transcript.lines).toEqual(readRecordedResponses(fixtureName, transactionVersion));
    },
    60_000,
  );
});

test('a broker without observers rejects the same transactional requests', async () => {
  const transcript = new Transcript();
  await TRANSACTION_ERRORS.run(await ReplayHarness.start({ isObserved: false }), transcript, 2);
  expect(transcript.lines).toEqual(readRecordedResponses('transaction-errors', 2));
});

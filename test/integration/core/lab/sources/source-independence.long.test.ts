/** An opened source gives the same responses whatever has happened in the lab that reads it. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import { exerciseSource } from '../../../../support/lab/exercise-source.ts';
import { startLabWithClient } from '../../../../support/lab/running-lab.ts';
import { fixturePath } from '../../../../support/system/files.ts';

const SNAPSHOT = fixturePath('snapshots/fencing-replay.fence');
/** These describe the opening, the scan or the export itself: its ID, time and temporary files. */
const CALLS_ABOUT_THE_LAB = /^(snapshots\.|opened\.(open|list)|logs\.summary)/;

let running: RunningLab;
let client: LabClient;

beforeAll(async () => {
  ({ running, client } = await startLabWithClient());
});
afterAll(() => running.stop());

async function readResponses(path: string) {
  const { responses } = await exerciseSource(client, path);
  return responses.filter(({ call }) => !CALLS_ABOUT_THE_LAB.test(call));
}

async function openSnapshot(): Promise<string> {
  return (await client.call('snapshots.open', { path: SNAPSHOT, upload: null })).archiveId;
}

it('returns no timeline item of a snapshot twice', async () => {
  const source = await openSnapshot();
  const first = await client.call('timeline.read', { source, sinceSeq: 0 });
  expect(first.value.at(-1)?.seq).toBeGreaterThan(running.lab.bus.seq);
  expect((await client.call('timeline.read', { source, sinceSeq: first.seq })).value).toEqual([]);
});

it('names the topic IDs in the requests of a snapshot', async () => {
  const source = await openSnapshot();
  const { value: items } = await client.call('timeline.read', { source, sinceSeq: 0 });
  const [frame = 0] = items.flatMap((item) =>
    item.kind === 'frame' && item.frame.api === 'Produce' && item.frame.version >= 13 ? item.frame.frame : [],
  );
  const { request } = await client.call('requests.read', { source, frame });
  expect(JSON.stringify(request)).toContain('demo-orders');
});

it.each([SNAPSHOT, fixturePath('log-dirs/txn-basic/data')])(
  'responds in the same way for %s after the lab has changed',
  async (path) => {
    await client.call('lab.setTransactionVersion', { transactionVersion: 2 });
    const before = await readResponses(path);
    await client.call('lab.reset', { includeProgress: false });
    await client.call('lab.setTransactionVersion', { transactionVersion: 1 });
    await running.lab.createTopic('orders', 1);
    const after = await readResponses(path);
    expect(after.map(({ call }) => call)).toEqual(before.map(({ call }) => call));
    for (const [index, response] of after.entries())
      expect.soft(response, response.call).toEqual(before[index]);
  },
);

/** Each row of a kill table, played with real processes and judged from their logs. */
import { join } from 'pathe';
import { assert, expect, onTestFinished, test, vi } from 'vitest';
import { startLab } from '#core/host/start-lab.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { SELECTION_WITH_DELETED } from '#core/lab-api/views/snapshot-views.ts';
import { RESULT_TOPIC, ResultScripts } from '../../../../support/lab/result-scripts.ts';
import type { Call } from '../../../../support/lab/set-list.ts';
import { createTestDirectory, removeRecursively, toNativePath } from '../../../../support/system/files.ts';

const QUESTION = { topic: RESULT_TOPIC, settings: [], kill: { process: 'A', transaction: 0 } };
const DELIVERED = { 'Each once': ['ORD-1', 'ORD-2'], '2 of 2 twice': ['ORD-1', 'ORD-1', 'ORD-2', 'ORD-2'] };

test.each([
  [2, 1],
  [1, 1],
  [2, 3],
  [1, 3],
] as const)(
  'agrees under TV%i on %i brokers',
  { timeout: 900_000 },
  async (transactionVersion, brokerCount) => {
    const directory = createTestDirectory();
    const path = toNativePath(join(directory, 'orders.fence'));
    const running = await startLab({ port: 0, transactionVersion, brokerCount });
    onTestFinished(() => running.stop().then(() => removeRecursively(directory)));
    const call: Call = async (name, input) => createLabHandlers(running.lab)[name](input as never) as never;
    const user = new ResultScripts({ call, waitFor: (assertion) => vi.waitFor(assertion, 30_000) });
    const process = await user.start({ transactionalId: 'order-svc', recordsPerTransaction: 1 });
    await user.press(process, 'send', 'send', 'commit');
    await call('snapshots.export', { ...SELECTION_WITH_DELETED, scenario: null, path });
    const answer = await call('experiments.answer', { question: QUESTION });
    assert('scene' in answer && answer.scene.diagram === 'kills');
    const { rows } = answer.scene.table;
    expect(rows.map(({ outcomes }) => outcomes[1]?.tone)).toEqual(['holds', 'holds', 'fails', 'holds']);
    for (const { title, choice, cells, outcomes } of rows)
      for (const [column, { text }] of outcomes.entries()) {
        const { archiveId: source } = await call('snapshots.open', { path, upload: null });
        const options = {
          unticked: [],
          firstStop: 1,
          discardsRun: true,
          choice: { ...choice, resends: column === 1 },
        };
        await call('experiments.start', { source, ...QUESTION, ...options });
        let view = await call('experiments.next', { number: 501 });
        expect(view?.next?.step.call).toBe('producers.kill');
        while (view?.next) view = await call('experiments.next', { number: view.next.number });
        const { value: lanes } = await call('lanes.list', { topics: [RESULT_TOPIC], recordsMax: 100 });
        const listKeys = (wanted: string) =>
          lanes
            .flatMap(({ batches }) => batches.filter(({ verdict }) => verdict === wanted))
            .flatMap(({ records }) => records.map(({ key }) => key))
            .sort();
        expect([view?.end?.isAsExpected, listKeys('committed'), listKeys('aborted')], title.en).toEqual([
          true,
          DELIVERED[text.en as keyof typeof DELIVERED],
          cells.flatMap(({ label, status }) => (status === 'aborted' ? label : [])),
        ]);
      }
  },
);

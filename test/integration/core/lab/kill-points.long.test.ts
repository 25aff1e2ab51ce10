/** Repeats in the sandbox the kills that were recorded on Apache Kafka. */
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { findErrorCode } from '#core/history/request.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import { StepLab } from '../../../support/lab/step-lab.ts';
import { sample } from '../../../support/sample.ts';

const A = { process: 'A' };
const ROWS = fs
  .readFileSync(new URL('../../../fixtures/kill-points.md', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => /^\| \d/.test(line))
  .map((line) =>
    line
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );

async function readState(lab: StepLab) {
  const { records, calls } = await lab.readProtocol();
  const { logs, reads } = await lab.readLogs();
  const hasReturned = calls.some(({ name, status }) => name === 'commitTransaction' && status === 'returned');
  return {
    coordinator: `${records.at(-1)?.state} e${records.at(-1)?.epoch}`,
    call: hasReturned ? 'commit() returned; ' : '',
    logs: logs.map((log) => log || 'empty'),
    reads: reads.join(' ') || 'nothing',
  };
}

function listErrors({ sim }: StepLab): readonly string[] {
  return sim.lab.history.listEntries().flatMap((entry) => {
    if (entry.kind !== 'requestCompleted' || entry.request.processId === null) return [];
    const error = errorName(findErrorCode(entry.completion));
    const isListed = error === 'CONCURRENT_TRANSACTIONS' || (error !== 'NONE' && !ERRORS[error].retriable);
    return isListed ? `${entry.request.api} ${error}` : [];
  });
}

it('has every recorded row', () => expect(ROWS).toHaveLength(36));

it.each(sample(ROWS, { long: 12 }))(
  'TV%s, %s (%s): %s',
  async (version, held, whileHeld, actions, ...expected) => {
    const lab = await StepLab.start({ version: version === '1' ? 1 : 2 });
    const name = held.startsWith('WriteTxnMarkers') ? held : `A ${held}`;
    await lab.send(0);
    await lab.deliverAll();
    await lab.send(1);
    await lab.deliverAll(name);
    await lab.press('producers.commit', A);
    await lab.deliverAll(name);
    expect(await lab.listWaiting()).toEqual([name]);
    const before = await readState(lab);
    expect(`${before.coordinator}; ${before.call}reads ${before.reads}`).toBe(whileHeld);

    const waits: string[] = [];
    for (const action of actions.split(', ')) {
      if (action === 'kill') await lab.press('producers.kill', A);
      else if (action === 'B') {
        await lab.press('producers.startSecondInstance', A);
        await lab.deliverAll(name);
        if ((await lab.readProtocol()).retries.length > 0) waits.push('B waits');
      } else {
        if (action === 'crash') await lab.crash();
        await lab.deliverAll();
      }
    }
    const { coordinator, logs, reads } = await readState(lab);
    const errors = [...new Set([...waits, ...listErrors(lab)])].sort().join('; ');
    expect([coordinator, ...logs, reads, errors]).toEqual(expected);
    for (const { seq } of (await lab.calls['story.moments']({ sinceSeq: 0 })).value) await lab.read(seq);
  },
);

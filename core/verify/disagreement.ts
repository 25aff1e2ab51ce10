/** Explains why the runs without faults give no expected output. */
import { joinFirst } from '#core/base/join-first.ts';
import type { Message } from '#core/base/message.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import type { Observation, OutputRecord } from './observation.ts';
import { listHandledIds } from './trial/clean-run.ts';
import { findInputIds, toInputUuid } from './workload.ts';

const LISTED_IDS_MAX = 8;

/** Names the inputs that have no output in the worst run. If all runs omit the same records, as a filter does, it only counts the output. */
export function describeDisagreement(runs: readonly Observation[]): Message {
  const counts = runs.map(({ output }) => output.length).join(', ');
  const everHandled = new Set(runs.flatMap((run) => [...listHandledIds(run)]));
  const [worst] = runs
    .map((run) => {
      const handled = listHandledIds(run);
      const accepted = run.inputs.filter(({ outcome }) => outcome === 'accepted');
      return { total: accepted.length, missing: accepted.filter(({ id }) => !handled.has(id)) };
    })
    // Every input that --send submits must cause the same output.
    .filter(({ missing }) => missing.some(({ id, record }) => record === undefined || everHandled.has(id)))
    .sort((a, b) => b.missing.length - a.missing.length);
  if (worst === undefined) return verifyMessage('verify.error.disagree', { counts, tmp: '{tmp}' });
  const ids = worst.missing.map(({ id }) => id);
  const hasWords = runs.some(({ output }) => output.some(hasInputWord));
  return verifyMessage('verify.error.missingWithoutFault', {
    count: ids.length,
    total: worst.total,
    ids: joinFirst(hasWords ? ids : ids.map(toInputUuid), LISTED_IDS_MAX),
    counts,
  });
}

/** Returns whether a record has its ID as a word. Otherwise the user can only search for the UUID. */
function hasInputWord(record: OutputRecord): boolean {
  const text = `${record.key} ${record.value}`.toLowerCase();
  return findInputIds(record).some((id) => text.includes(id));
}

/** Glyph names and colours. The shape conveys the status, so that it never depends on colour alone. */

import type { RecordStatus } from '#core/inspect/views/log-views.ts';
import type { ProcessState } from '#core/lab-api/views/lab-views.ts';

/** Outcome of a check. Its glyph has no name of its own, so the text beside it gives the meaning. */
export type CheckOutcome =
  'holds' | 'depends' | 'contradicted' | 'fails' | 'inconclusive' | 'observed' | 'notRun';

/** A status that has a glyph: a record's transaction status, a process state, a check outcome, or waiting. */
export type GlyphName = RecordStatus | ProcessState | CheckOutcome | 'waiting';

/** Token (without `--`) of each glyph's colour. */
export const GLYPH_COLOURS: Readonly<Record<GlyphName, string>> = {
  plain: 'status-plain',
  open: 'status-open',
  committed: 'status-committed',
  aborted: 'status-aborted',
  'marker-commit': 'status-committed',
  'marker-abort': 'status-aborted',
  rejected: 'status-rejected',
  duplicate: 'status-duplicate',
  gap: 'text-3',
  notStarted: 'process-dead',
  starting: 'process-dead',
  running: 'process-running',
  paused: 'process-paused',
  fenced: 'process-fenced',
  dead: 'process-dead',
  holds: 'result-holds',
  depends: 'result-depends',
  contradicted: 'text-1',
  fails: 'result-fails',
  inconclusive: 'text-2',
  observed: 'text-1',
  notRun: 'result-none',
  waiting: 'status-open',
};

/** Background colour token for a chip that shows each glyph. */
export const GLYPH_BACKGROUNDS: Readonly<Record<GlyphName, string>> = {
  plain: 'status-plain-tint',
  open: 'status-open-tint',
  committed: 'status-committed-tint',
  aborted: 'status-aborted-tint',
  'marker-commit': 'status-committed-tint',
  'marker-abort': 'status-aborted-tint',
  rejected: 'status-rejected-tint',
  duplicate: 'status-duplicate-tint',
  gap: 'bg-3',
  notStarted: 'bg-3',
  starting: 'bg-3',
  running: 'status-committed-tint',
  paused: 'process-paused-tint',
  fenced: 'status-rejected-tint',
  dead: 'process-dead-tint',
  holds: 'status-committed-tint',
  depends: 'status-open-tint',
  contradicted: 'bg-3',
  fails: 'status-aborted-tint',
  inconclusive: 'bg-3',
  observed: 'bg-3',
  notRun: 'bg-3',
  waiting: 'status-open-tint',
};

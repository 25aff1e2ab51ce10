/** Glyph names and colours. The shape conveys the status, so that it never depends on colour alone. */
import type { ProcessState, RecordStatus } from '#core/lab-api/views/lab-views.ts';

/** Outcome of a check. */
export type CheckOutcome = 'holds' | 'depends' | 'fails' | 'inconclusive' | 'observed' | 'notRun';

/** A status that has a glyph: a record's transaction status, a process state, a check outcome, or waiting. */
export type GlyphName = RecordStatus | ProcessState | CheckOutcome | 'waiting';

/** Token (without `--`) of each glyph's colour. */
export const GLYPH_COLOURS: Readonly<Record<GlyphName, string>> = {
  plain: 'v-plain',
  open: 'v-open',
  committed: 'v-committed',
  aborted: 'v-aborted',
  'marker-commit': 'v-committed',
  'marker-abort': 'v-aborted',
  rejected: 'v-rejected',
  duplicate: 'v-duplicate',
  gap: 'text-3',
  notStarted: 's-dead',
  starting: 's-dead',
  running: 's-running',
  frozen: 's-paused',
  fenced: 's-fenced',
  dead: 's-dead',
  holds: 'o-holds',
  depends: 'o-depends',
  fails: 'o-fails',
  inconclusive: 'text-2',
  observed: 'text-1',
  notRun: 'o-none',
  waiting: 'v-open',
};

/** Background colour token for a chip that shows each glyph. */
export const GLYPH_BACKGROUNDS: Readonly<Record<GlyphName, string>> = {
  plain: 'v-plain-wash',
  open: 'v-open-wash',
  committed: 'v-committed-wash',
  aborted: 'v-aborted-wash',
  'marker-commit': 'v-committed-wash',
  'marker-abort': 'v-aborted-wash',
  rejected: 'v-rejected-wash',
  duplicate: 'v-duplicate-wash',
  gap: 'bg-3',
  notStarted: 'bg-3',
  starting: 'bg-3',
  running: 'v-committed-wash',
  frozen: 's-paused-wash',
  fenced: 'v-rejected-wash',
  dead: 's-dead-wash',
  holds: 'v-committed-wash',
  depends: 'v-open-wash',
  fails: 'v-aborted-wash',
  inconclusive: 'bg-3',
  observed: 'bg-3',
  notRun: 'bg-3',
  waiting: 'v-open-wash',
};

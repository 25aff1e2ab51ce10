import { ABORT_WITHOUT_REWIND } from './catalogue/abort-without-rewind.ts';
import { EARLY_COMMIT } from './catalogue/early-commit.ts';
import { LATE_END_TXN } from './catalogue/late-end-txn.ts';
import { LOST_ACK } from './catalogue/lost-ack.ts';
import { OFFSETS_OUTSIDE_TRANSACTION } from './catalogue/offsets-outside-transaction.ts';
import { REORDERED_RETRY } from './catalogue/reordered-retry.ts';
import { UNFENCED_ZOMBIE } from './catalogue/unfenced-zombie.ts';
import { UNREPLICATED_ACK } from './catalogue/unreplicated-ack.ts';
import { WHOLE_PROGRAM } from './catalogue/whole-program.ts';
import type { Challenge } from './challenge.ts';
import { addFixedSettings } from './fixed-settings.ts';

/** The challenges in course order. */
export const CHALLENGES: readonly Challenge[] = [
  LOST_ACK,
  REORDERED_RETRY,
  EARLY_COMMIT,
  OFFSETS_OUTSIDE_TRANSACTION,
  ABORT_WITHOUT_REWIND,
  UNFENCED_ZOMBIE,
  LATE_END_TXN,
  UNREPLICATED_ACK,
  WHOLE_PROGRAM,
].map(addFixedSettings);

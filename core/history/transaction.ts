/** Transactions and epochs, as the coordinator of a transactional ID saw them. */
import type { Copy } from './partition.ts';
import { isBy, type Seq, type Stamp } from './timeline.ts';

/** Why a transaction ended: its producer's request, a new instance, its timeout, or an administrator. */
export type MarkerCause = 'commit' | 'abort' | 'fence' | 'timeout' | 'admin';

/** One transaction. Its stamp is that of its change to Ongoing. */
export interface Transaction extends Stamp {
  readonly transactionalId: string;
  readonly producerId: number;
  /** The epoch of its records. Its markers can have a higher one. */
  readonly epoch: number;
  /** The process that began it, if known. */
  readonly process: string | null;
  /** Its data batches and markers in all partitions, in order of appending. */
  readonly copies: Copy[];
  /** The change to PrepareCommit or PrepareAbort. `cause` is null if the coordinator only loaded that state. */
  decision?: { readonly seq: Seq; readonly isCommit: boolean; readonly cause: MarkerCause | null };
  /** The change that follows the last marker. */
  completed?: Pick<Stamp, 'seq'>;
}

/** Returns the state of a transaction at a position. It is `completing` while its markers are being written. */
export function getTransactionStatus(
  { decision, completed }: Transaction,
  at: Seq,
): 'open' | 'completing' | 'committed' | 'aborted' {
  if (!isBy(completed, at)) return isBy(decision, at) ? 'completing' : 'open';
  return decision?.isCommit ? 'committed' : 'aborted';
}

/** One epoch of a transactional ID. */
export interface Epoch extends Stamp {
  readonly producerId: number;
  readonly epoch: number;
  /** The reason for the epoch bump. */
  readonly cause:
    | 'initTransactions'
    | 'endTxnCommit'
    | 'endTxnAbort'
    | 'fence'
    | 'timeout'
    | 'producerIdRotated'
    | 'unknown';
  /** The process whose request caused the bump. */
  process: string | null;
}

/** The fencing of a producer's epoch by a new instance or a transaction timeout. `fenced` and `by` are process IDs. */
export type Fencing = {
  readonly cause: 'newInstance' | 'timeout';
  readonly fenced: string;
  /** The client that called InitProducerId; null for a timeout or an unidentified client. */
  readonly by: string | null;
};

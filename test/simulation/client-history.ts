import type { TopicPartition } from '#core/base/topic-partition.ts';

/** A call of `KafkaProducer.send`. Its value is unique in the run. */
export interface Send extends TopicPartition {
  readonly value: string;
  /** The name of the client instance, such as `producer.2`. */
  readonly client: string;
  /** For a processor's output, the value of its input record. */
  readonly input?: string;
  readonly sentAtMs: number;
  /** Set on acknowledgement. The offset is −1 if the broker returned none. */
  ack?: { readonly offset: number; readonly atMs: number };
}

/** A transaction as its producer observed it. */
export interface Transaction {
  readonly sends: readonly Send[];
  /** `unknown` from the call of `commitTransaction` until a commit or abort succeeds. Before that, it can only abort. */
  outcome: 'aborted' | 'unknown' | 'committed';
}

/** A record that the `read_committed` consumer received. */
export interface Read extends TopicPartition {
  readonly client: string;
  readonly offset: number;
  readonly value: string;
}

/** Everything that the clients of one run sent and received, in order. Times are simulated wall-clock times. */
export class ClientHistory {
  readonly sends: Send[] = [];
  readonly transactions: Transaction[] = [];
  readonly reads: Read[] = [];
}

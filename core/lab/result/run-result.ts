/** The result of one run of an experiment. Every verdict, title and drawing comes from it. */
import type { CopyStatus } from '#core/history/entities.ts';
import type { Outcome } from '#core/lab-api/experiment/experiment.ts';
import type { ResultProducer } from '#core/lab-api/experiment/result-figure.ts';
import type { SentRecord } from '../clients/producers/record-reporter.ts';

/** A record that the lab's clients sent, once or several times. */
export interface ResultRecord extends Pick<SentRecord, 'key' | 'value' | 'keyCrc'> {
  /** It is the same in every run of the experiment. */
  readonly id: string;
  /** True if a producer was told that it is stored, and no held request can be keeping it from the broker. */
  isAcknowledged: boolean;
  /** Those on the leaders, in order of appending. */
  readonly copies: ResultCopy[];
}

/** One occurrence of a record in a log, or a marker. */
export interface ResultCopy {
  /** Undefined for a marker. */
  readonly record: ResultRecord | undefined;
  readonly partition: number;
  /** A copy that a group has received keeps the status that it had, even if a failover has removed it. */
  readonly status: CopyStatus;
  /** True if it is at or above the last stable offset. */
  readonly isWaiting: boolean;
  /** True if an EndTxn request of an earlier transaction ended its own, which transaction version 2 prevents. */
  readonly isEndedLate: boolean;
  /** What was sent, the first record of the OS process that sent it, and the number of records that this had sent before. */
  readonly sender:
    | { readonly record: SentRecord; readonly launch: SentRecord | undefined; readonly index: number }
    | undefined;
}

/** A consumer group that read a topic. */
export interface ResultGroup {
  /** Its group ID or, if a change has only renamed it, the one that it had. */
  readonly id: string;
  readonly groupId: string;
  /** Those of its members. */
  readonly isolations: readonly string[];
  /** A processor reads the input of an aborted transaction again, as it should. Its duplicates are those in its output. */
  readonly isProcessor: boolean;
  /** In order of polling. */
  readonly received: readonly ResultCopy[];
}

/** A topic, from its creation to its deletion. */
export interface ResultTopic {
  readonly name: string;
  /** Differs between topics that had the same name. */
  readonly id: string;
  /** In the order in which they were first sent. */
  readonly records: readonly ResultRecord[];
  /** The log of each partition that was written to. Compaction and retention remove nothing from it. */
  readonly logs: ReadonlyMap<number, readonly ResultCopy[]>;
  readonly groups: readonly ResultGroup[];
  readonly producers: readonly ResultProducer[];
  /** True if an auto-send wrote to it, directly or through a processor. */
  readonly isAutomatic: boolean;
}

/** The copies and deliveries of each record, and the clients' errors. */
export interface RunResult extends Pick<Outcome, 'errors' | 'fenced'> {
  readonly topics: readonly ResultTopic[];
}

/** Returns true if `read_committed` receives a copy, now or when it no longer waits. */
export function isDeliverable({ status }: ResultCopy): boolean {
  return status === 'plain' || status === 'committed';
}

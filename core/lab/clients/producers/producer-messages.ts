/** The IPC messages between the lab and a producer process. */

import type { ClientPlatform } from '#core/client/client-platform.ts';
import type { MemberStatus, ReceivedRecord } from '#core/events/client-fields.ts';
import type { EventPayload, Json } from '#core/events/events.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import type { ConsumerSettings } from '#core/lab-api/views/client-views.ts';
import type {
  LabFailure,
  OutputLine,
  ProducerSettings,
  RecordName,
  RecordTemplate,
} from '#core/lab-api/views/lab-views.ts';
import type { BatchNotice } from './batch-reporter.ts';
import type { LoadPlan, LoadRecord } from './load-plan.ts';
import type { PipelinePlan } from './pipeline.ts';
import type { RecordOrigin, RecordsReport } from './record-reporter.ts';
import type { ResponseEvent } from './response-reporter.ts';

/** A record to send. If `partition` is null, the partitioner chooses one. */
export type PlannedRecord = {
  readonly topic?: string | undefined;
  readonly partition: number | null;
  readonly key: string | null;
  /** Null for a tombstone. */
  readonly value: string | null;
  readonly headers?: RecordTemplate['headers'];
};

/** A generated record, or one of a list. */
export type OutgoingRecord = (PlannedRecord | ListRecord) & { readonly origin?: RecordOrigin };

/** The settings of a producer's records and of auto mode, which can change while it runs. */
export type AutoSettings = Pick<
  ProducerSettings,
  'transactionsPerSecond' | 'recordsPerTransaction' | 'autoRate' | 'template' | 'list'
>;

/** The cluster that a process connects to. `security` contains secrets, so it travels only in the `start` command. */
export type ProcessConnection = Pick<ClientPlatform, 'security'> & {
  readonly bootstrap: string;
  /** Makes the process report the responses that it receives. Set if the cluster has no broker events. */
  readonly reportsResponses?: boolean;
};

/** A record that `poll` returned to a script. */
export type PolledRecord = { readonly partition: number; readonly offset: number; readonly key: string };

/** A call that a script makes in a consumer's process. Only `poll` has a result, a list of `PolledRecord`s. */
export type ConsumerCall =
  | { readonly name: 'poll' | 'commitSync' | 'rewind' | 'close' }
  | { readonly name: 'seek'; readonly partition: number; readonly offset: number }
  | { readonly name: 'sendOffsets'; readonly omitsMember: boolean }
  | { readonly name: 'skipTime'; readonly durationMs: number };

/** A message from the lab to a process, which responds with a `done` report that has the same `id`. */
export type ProducerCommand =
  | (ProcessConnection & {
      readonly kind: 'start';
      readonly id: number;
      readonly clientId: string;
      readonly settings: ProducerSettings;
      /** Decides its backoffs, and the partitions of its records without a key. Null leaves them to chance. */
      readonly randomSeed: number | null;
      /** Makes it send a `records` report about every record. */
      readonly reportsRecords: boolean;
    })
  /** Follows `start`: sets the name of the last generated record, and starts auto mode. */
  | { readonly kind: 'continueAfter'; readonly id: number; readonly record: RecordName }
  | { readonly kind: 'begin' | 'commit' | 'abort' | 'close'; readonly id: number }
  /** Bypasses the command queue, so that it can flush the records of a pending `send`. */
  | { readonly kind: 'flush'; readonly id: number }
  /** Returns the number of established broker connections. */
  | { readonly kind: 'connectionCount'; readonly id: number }
  /** Sends `records`, or `count` generated records if `records` is null. */
  | {
      readonly kind: 'send';
      readonly id: number;
      readonly count: number;
      readonly records: readonly PlannedRecord[] | null;
    }
  /** Sends `count` generated records without waiting for their acknowledgement. */
  | {
      readonly kind: 'sendAsync';
      readonly id: number;
      readonly count: number;
      readonly template: RecordTemplate | undefined;
    }
  /** Like `sendAsync`, with the next records of its list, or a tombstone for the last one. */
  | { readonly kind: 'sendFromList'; readonly id: number; readonly isTombstone: boolean }
  /** Sets its list, the index of the next record, or both. */
  | {
      readonly kind: 'setList';
      readonly id: number;
      readonly position?: number | undefined;
      readonly list?: readonly ListRecord[] | undefined;
    }
  | { readonly kind: 'setAuto'; readonly id: number; readonly auto: AutoSettings }
  /** Suspends or continues auto mode at once, ahead of queued commands. */
  | { readonly kind: 'holdAuto'; readonly id: number; readonly isHeld: boolean }
  /** Runs one auto-mode transaction now. */
  | { readonly kind: 'runAuto'; readonly id: number }
  /** Writes the records of one more auto-mode transaction, leaves it open and stops auto mode. */
  | { readonly kind: 'haltInTransaction'; readonly id: number }
  /** Makes a consumer or processor discard its positions, because its input topic was deleted. */
  | { readonly kind: 'rewind'; readonly id: number }
  | {
      readonly kind: 'setCommitMode';
      readonly id: number;
      readonly commitMode: ConsumerSettings['commitMode'];
    }
  /** Makes one call in a process that has `scriptedConfig`. */
  | { readonly kind: 'consumerCall'; readonly id: number; readonly call: ConsumerCall }
  /** Runs a load and returns a `LoadResult`. */
  | { readonly kind: 'load'; readonly id: number; readonly load: LoadPlan }
  /** Adds to the records that each later load sends. */
  | { readonly kind: 'addLoadRecords'; readonly id: number; readonly records: readonly LoadRecord[] }
  /** Runs one pipeline round and returns a `PipelineResult`. */
  | { readonly kind: 'pipeline'; readonly id: number; readonly plan: PipelinePlan };

/** Stops or restarts a producer's clock, or advances it by `request.timeout.ms`, or a consumer's to its next heartbeat. It applies at once, and has no response. */
export type ClockCommand = {
  readonly kind: 'clock';
  readonly action: 'suspend' | 'resume' | 'skipRequestTimeout' | 'skipToHeartbeat';
};

/** The partition and offset of an acknowledged record. */
export type AcknowledgedRecord = { readonly partition: number; readonly offset: number };

/** Describes an output line, so that the lab can style it and link it to a frame. */
export type OutputDetails = {
  readonly tone?: OutputLine['tone'];
  /** The response that the line reports. */
  readonly response?: { readonly api: string; readonly errorCode: number };
};

/** A message from a process to the lab. */
export type ProducerReport =
  | { readonly kind: 'polled'; readonly status: MemberStatus; readonly records: readonly ReceivedRecord[] }
  | ({ readonly kind: 'output'; readonly text: string } & OutputDetails)
  /** A note about the configuration that the Java client logs too. */
  | { readonly kind: 'configNote'; readonly note: string }
  | {
      readonly kind: 'done';
      readonly id: number;
      readonly failure: LabFailure | null;
      readonly acknowledged: readonly AcknowledgedRecord[];
      /** The command's return value; null for most commands. */
      readonly result: Json;
    }
  | ({ readonly kind: 'producerState' } & Omit<EventPayload<'process.belief'>, 'process'>)
  | {
      readonly kind: 'recordCounts';
      readonly generated: number;
      readonly listPosition: number;
      readonly autoSendCount: number;
      readonly pending: number;
      /** The number of records of its pattern, and of its list, from the first pending one on. */
      readonly unconfirmed: { readonly generated: number; readonly listed: number };
    }
  | ({ readonly kind: 'records' } & RecordsReport)
  /** Accumulator events, in order. */
  | { readonly kind: 'batches'; readonly notices: readonly BatchNotice[] }
  | { readonly kind: 'response'; readonly event: ResponseEvent }
  /** Whether a consumer or processor is handling records, or has yet to commit or abort as it was asked to. */
  | { readonly kind: 'memberBusy'; readonly isBusy: boolean }
  /** The process is about to block on its pipe, to pause without signals. */
  | { readonly kind: 'paused' }
  /** The process has resumed. */
  | { readonly kind: 'resumed' }
  /** The producer is closing after a fatal error. */
  | { readonly kind: 'fatal'; readonly exception: string };

/**
 * The inputs of an experiment's steps. Each is that of a sandbox command, except that nothing in it belongs to one lab: a client is
 * named by its letter, a waiting message by its sender, API and phase, and a fault by its rule.
 */
import * as v from 'valibot';
import { FAULT_APIS, FILE_FAULT_RULE } from '#core/protocol/fault-rule.ts';
import { clientSettings, recordTemplate } from '../client-schemas.ts';
import { integerBetween } from '../common-schemas.ts';
import { PROCESS_LABEL } from '../process-id.ts';
import { listPosition, listSetting } from '../records/list-setting.ts';
import { sandboxContract } from '../sandbox-contract.ts';

/** A client's letter. It means the latest client that an earlier step started with it. */
export const letter = v.pipe(v.string(), v.regex(PROCESS_LABEL, 'is not the letter of a client'));

/** A waiting request or response. */
export const messageRef = v.object({
  /** The client that sent the request or, for markers, whose transaction they end. */
  process: letter,
  api: v.picklist(FAULT_APIS),
  phase: v.picklist(['request', 'response']),
  /** The number of older waiting messages with the same three fields, such as the original of a retry. */
  index: integerBetween(0, 1000),
});
export type MessageRef = v.InferOutput<typeof messageRef>;

/** A changed setting of a client. */
export const settingFields = {
  /** A Kafka name, as in `toProperties`. */
  key: v.pipe(v.string(), v.maxLength(200)),
  /** Null unsets it. */
  value: v.nullable(v.pipe(v.string(), v.maxLength(32_767))),
};

const client = v.object({ process: letter });
/** `process` replaces `match.clientId`, which depends on the lab's earlier clients. */
const fault = v.object({ rule: FILE_FAULT_RULE, process: v.optional(letter) });

type SandboxCall = keyof typeof sandboxContract;

/** Returns the schemas of the commands whose inputs are recorded as they are. */
function takeInputs<Name extends SandboxCall>(...names: Name[]) {
  return Object.fromEntries(names.map((name) => [name, sandboxContract[name].input])) as {
    [N in Name]: (typeof sandboxContract)[N]['input'];
  };
}

/** The schema of each kind of step. In all of them, `process` is a letter. */
export const STEP_INPUTS = {
  ...takeInputs('broker.stop', 'broker.crash', 'broker.start', 'broker.pause', 'broker.resume'),
  ...takeInputs('topics.create', 'topics.grow', 'topics.configure', 'topics.delete'),
  ...takeInputs('topics.rollSegment', 'topics.cleanLog', 'lab.setTransactionVersion'),
  ...takeInputs('producers.start', 'producers.configure'),
  ...takeInputs('producers.pause', 'producers.resume', 'producers.kill', 'producers.restart'),
  ...takeInputs('producers.begin', 'producers.commit', 'producers.abort', 'producers.dismiss'),
  ...takeInputs('producers.send', 'producers.sendTombstone', 'producers.flush', 'producers.rewindList'),
  ...takeInputs('producers.startAuto', 'producers.stopAuto', 'producers.killInTransaction'),
  ...takeInputs('consumers.start', 'consumers.setCommitMode', 'sandbox.load', 'sandbox.unload'),
  ...takeInputs('faults.startStepping', 'faults.stopStepping'),
  /** `changes` is set in a run that was played again with other settings for the new instance. */
  'producers.startSecondInstance': v.object({
    ...client.entries,
    changes: v.optional(v.pipe(v.array(v.object(settingFields)), v.maxLength(200), v.readonly())),
  }),
  'producers.setRecords': v.object({
    ...client.entries,
    records: v.optional(
      v.union([
        v.object({ template: recordTemplate }),
        v.object({ list: listSetting, position: listPosition }),
      ]),
    ),
    count: v.optional(clientSettings.entries.recordsPerTransaction),
    perSecond: clientSettings.entries.autoRate,
  }),
  'faults.add': fault,
  'faults.remove': fault,
  'faults.release': v.object({ message: messageRef, outcome: v.picklist(['released', 'dropped']) }),
  'faults.timeOut': v.object({ message: messageRef }),
  /** Times out the open transaction of a client's transactional ID. The user asked for that, or the timeout fired by itself. */
  'transactions.skipToTimeout': client,
  /** The session of a paused or dead consumer expired. The sandbox has no command for it. */
  'consumers.expireSession': client,
  /** Lists a stopped client that the lab had before the first step. The sandbox has no command for it. */
  'clients.restore': v.object({ settings: clientSettings, listPosition }),
} as const;

/** The kind of a step. */
export type StepCall = keyof typeof STEP_INPUTS;
/** The input of one kind of step. */
export type StepInput<Call extends StepCall> = v.InferOutput<(typeof STEP_INPUTS)[Call]>;
/** What a step does. */
export type StepAction<Call extends StepCall = StepCall> = {
  [C in Call]: { readonly call: C; readonly input: StepInput<C> };
}[Call];

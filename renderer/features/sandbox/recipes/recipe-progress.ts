/** The progress of a recipe, the recorded state from which it is derived, and the rules that several recipes share. */
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { FaultsView } from '#core/lab-api/views/fault-views.ts';
import type { BrokerView, LaneView, ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { MomentView, NarrationValues } from '#core/lab-api/views/moment-views.ts';
import type { ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
import type { ProtocolView, WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
import { actOnMessage, type SandboxAction } from '../next/sandbox-action.ts';
import type { recipesEn } from './en.ts';

type Suffix<Key, Prefix extends string> = Key extends `${Prefix}${infer Name}` ? Name : never;
type Reason = Suffix<keyof typeof recipesEn, 'recipe.why.'>;
type Cause = Suffix<keyof typeof recipesEn, 'recipe.missed.'>;

/** An action whose button has a text. */
export type RecipeAction = SandboxAction<Suffix<keyof typeof recipesEn, 'recipe.action.'>>;

/** The recorded state of a recipe's clients and topic. `waiting` has only the messages of those clients. */
export interface RecipeState extends Pick<ProtocolView, 'waiting' | 'retries'> {
  /** The client that the recipe is about. */
  readonly process: ProcessView;
  /** The producer of a processor's input, or the second producer of the topic. In other recipes it is `process`. */
  readonly producer: ProcessView;
  /** `process` and the later instances of its transactional ID, oldest first. */
  readonly instances: readonly ProcessView[];
  /** The moments of `process`, oldest first. */
  readonly moments: readonly MomentView[];
  /** The partitions that `process` writes to. */
  readonly lanes: readonly LaneView[];
  readonly isStepped: boolean;
  readonly stickyRuns: ProducerDiagramView['stickyRuns'];
  /** The fault rules that can apply to the recipe's clients. */
  readonly rules: FaultsView['rules'];
  readonly brokers: readonly BrokerView[];
}

/** A recipe in progress. Without an action, it waits for the clients or the broker. */
export interface RecipeStep {
  readonly status: 'running';
  readonly reason: Reason;
  readonly action: RecipeAction | undefined;
}

/** The result that a recipe promises, with the recorded values that show it. */
export interface RecipeResult {
  readonly status: 'reached';
  readonly values: NarrationValues;
  readonly marker?: (TopicPartition & { readonly offset: number }) | undefined;
}

export type RecipeProgress = RecipeStep | RecipeResult | { readonly status: 'missed'; readonly cause: Cause };

export function step(reason: Reason, action?: RecipeAction): RecipeStep {
  return { status: 'running', reason, action };
}

/** Returns a step that acts on a client. */
export function command(
  reason: Reason,
  name: Suffix<RecipeAction['call'], 'producers.'> & RecipeAction['name'],
  process: ProcessView,
): RecipeStep {
  return step(reason, { name, process, call: `producers.${name}`, input: { process: process.id } });
}

/** Returns a step that delivers a message or, without one, waits. */
export function deliver(reason: Reason, message: WaitingMessage | undefined): RecipeStep {
  return step(reason, message && actOnMessage('deliver', message));
}

export function miss(cause: Cause): RecipeProgress {
  return { status: 'missed', cause };
}

/** Returns the result. @param batch A batch of the transaction whose marker shows it. */
export function reach(values: NarrationValues, batch?: BatchView & TopicPartition): RecipeResult {
  if (batch === undefined || batch.markerOffset === null) return { status: 'reached', values };
  const { topic, partition, markerOffset: offset } = batch;
  return { status: 'reached', values, marker: { topic, partition, offset } };
}

/** Returns the latest batches with records that the recipe's instances created up to a time (epoch ms), oldest first. */
export function listBatches({ lanes, instances }: RecipeState, untilMs = Infinity) {
  const getTime = ({ records }: BatchView) => records[0]?.timestampMs ?? 0;
  return lanes
    .flatMap(({ topic, partition, batches }) => batches.map((batch) => ({ ...batch, topic, partition })))
    .filter((batch) => batch.marker === null && getTime(batch) <= untilMs)
    .filter(({ processId }) => instances.some(({ id }) => id === processId))
    .sort((a, b) => getTime(a) - getTime(b));
}

/** Returns the moment at which the recipe's process was first killed. */
export function findKill({ moments }: RecipeState): MomentView | undefined {
  return moments.find(({ name, values }) => name === 'outlived' || values['change'] === 'killed');
}

/** Returns the newest instance that is neither dead nor fenced. It may still be starting. */
export function findLiveInstance({ instances }: RecipeState): ProcessView | undefined {
  return instances.findLast(({ state, fencing }) => state !== 'dead' && state !== 'fenced' && !fencing);
}

/** Returns the step after which a process accepts a call, or undefined if it does. It waits with `reason`. */
export function makeReady(reason: Reason, process: ProcessView): RecipeStep | undefined {
  const { state, clientState, timedOutCall } = process;
  if (state === 'dead') return command('notRunning', 'restart', process);
  if (state === 'paused') return command('notRunning', 'resume', process);
  if (state === 'fenced') return command('fatal', 'kill', process);
  if (state !== 'running') return step(reason);
  if (process.role === 'processor') return undefined;
  if (timedOutCall) return command('unfinished', timedOutCall, process);
  if (clientState?.transaction === 'ABORTABLE_ERROR') return command('unfinished', 'abort', process);
  return process.availableCommands.includes('send') ? undefined : step(reason);
}

/** Like `makeReady`, but also waits for the results of the process's sends. */
export function makeIdle(reason: Reason, process: ProcessView): RecipeStep | undefined {
  return makeReady(reason, process) ?? (process.pendingRecords > 0 ? step(reason) : undefined);
}

/** Returns the miss if the recipe's process can no longer write with its epoch. */
export function findLostEpoch({ process: { state, fencing } }: RecipeState): RecipeProgress | undefined {
  if (fencing) return miss(fencing.cause === 'timeout' ? 'timedOut' : 'replaced');
  if (state === 'dead') return miss('killed');
  return state === 'fenced' ? miss('failed') : undefined;
}

/** Leads to an open transaction with a stored record. Returns undefined once the running process has one. */
export function openTransaction(reason: Reason, state: RecipeState): RecipeProgress | undefined {
  const { process, instances } = state;
  const obstacle = findLostEpoch(state) ?? makeIdle(reason, process);
  if (obstacle) return obstacle;
  if (instances.some((each) => each.state === 'starting')) return step(reason);
  return process.openTransaction ? undefined : command(reason, 'send', process);
}

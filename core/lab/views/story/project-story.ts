/** Derives a story from a history, for the sandbox and for log snapshots that contain none. */

import type { YieldingTask } from '#core/base/task.ts';
import {
  isSamePartition,
  parsePartitionName,
  partitionName,
  type TopicPartition,
} from '#core/base/topic-partition.ts';
import type { Transaction } from '#core/history/entities.ts';
import { listOutputTopics, listUsedTopics } from '#core/history/handlers/processes.ts';
import type { History } from '#core/history/history.ts';
import { type Seq, sliceBy } from '#core/history/timeline.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import { findRecipe, findStepRecipe, listDrawnTopics } from '#core/lab-api/run-name.ts';
import { type MomentName, omitTransactionTopics } from '#core/lab-api/views/moment-views.ts';
import { FIGURE_NAMES_MAX, STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import {
  createStory,
  type FigureSpec,
  type Note,
  type Story,
  type StoryStep,
} from '#core/lab-api/views/story-views.ts';
import { TOPIC_LANES_MAX } from '#core/lab-api/views/system-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { findCondition } from '../moments/find-condition.ts';
import { listMoments, type Moment } from '../moments/list-moments.ts';
import { chooseMoments } from './choose-moments.ts';
import { findNotedMoment } from './noted-moment.ts';

/** The moments that are about the order of requests, which the system view shows only while stepping. */
const SEQUENCE_MOMENTS: readonly MomentName[] = [
  ...(['sent', 'delivered', 'responded', 'messageLost'] as const),
  ...(['fault', 'ackLost', 'requestLost', 'recordsLost', 'sendFailed'] as const),
  ...(['retried', 'deduplicated', 'duplicated', 'storedLate', 'sequenceReused'] as const),
  ...(['lateApplied', 'lateIgnored', 'lateRejected'] as const),
];
const REPLICA_MOMENTS: readonly MomentName[] = ['broker', 'leader', 'isr', 'truncated', 'lostInFailover'];
/** A recipe's own client, and a second instance or another producer. */
const RECIPE_CLIENTS_MAX = 2;
/** The time that the demo's producers get to report the result of a step. */
const DEMO_SETTLE_MS = 250;

/** Returns true if a story includes the topic that a name means at a position. */
export type StepTopicFilter = (topic: string, seq: Seq) => boolean;

/** The moments from which a story is chosen. */
interface StoryOptions {
  readonly includesDemo: boolean;
  /**
   * The steps of the demo's latest run. If all their topics are included, they replace that run's moments, which lack its conclusion.
   * Earlier runs of the demo are left out, because each is a saved run of its own.
   */
  readonly demoSteps?: readonly StoryStep[] | undefined;
  /** By default every topic is included. */
  readonly includesTopic?: StepTopicFilter | undefined;
  /** The recipe to which the story is limited. */
  readonly run?: RecordedRun | undefined;
  readonly recipes?: readonly RecordedRun[] | undefined;
  /** The story keeps a note on a position if it has that position's moment, which `chooseMoments` then prefers. */
  readonly notes?: readonly Note[] | undefined;
}

/**
 * Returns a step for each moment that `chooseMoments` keeps.
 * @param histories The periods of one recording, oldest first.
 */
export async function projectStory(
  histories: readonly History[],
  options: StoryOptions,
  task: YieldingTask,
): Promise<Story> {
  const { includesDemo, run, recipes = [] } = options;
  const includesAt = (seq: Seq) => (topic: string) =>
    (run?.topics.includes(topic) ?? true) && (options.includesTopic?.(topic, seq) ?? true);
  const demoSteps = selectDemoSteps(options.demoSteps ?? [], includesAt);
  const recorded = histories.flatMap((history) => listMoments(history));
  const demoStartSeq = options.demoSteps?.[0]?.seq ?? 0;
  const all = (run ? histories.flatMap((history) => listScopedMoments(history, run)) : recorded).filter(
    (moment) =>
      !moment.isOfDemo || (includesDemo && moment.entry.seq > demoStartSeq && !isDuring(moment, demoSteps)),
  );
  const included = options.includesTopic
    ? all.flatMap((moment) => narrowMoment(moment, includesAt(moment.entry.seq)) ?? [])
    : all;
  const notes = (options.notes ?? []).filter((note) => {
    const noted = 'seq' in note ? findNotedMoment(recorded, note.seq) : undefined;
    if (noted === undefined) return !('seq' in note && run);
    return (
      included.some(({ entry }) => entry === noted.entry) || (noted.isOfDemo && isDuring(noted, demoSteps))
    );
  });
  const { chosen, isPartial } = chooseMoments(
    included,
    notes.flatMap((note) => ('seq' in note ? note.seq : [])),
    (moment) => isPartOf(moment, findRecipe(recipes, listMomentTopics(moment).slice(0, 1), moment.entry.seq)),
    STORY_LIMITS.steps - demoSteps.length,
  );
  const steps: StoryStep[] = [];
  let topic: string | undefined;
  for (const moment of chosen) {
    await task.yieldIfDue();
    const includesTopic = includesAt(moment.entry.seq);
    topic = findTopic(moment, topic, includesTopic);
    const { history, seq, name, partition, processId = null } = moment;
    // The demo and the sandbox each have a producer A.
    const values = moment.isOfDemo ? { ...moment.values, workspace: 'demo' } : moment.values;
    const found = findCondition(history, seq, { processId, topic: partition?.topic ?? null }, includesTopic);
    const condition = found && { name: found.name, values: found.values };
    const recipe = findRecipe(recipes, [topic ?? ''], moment.entry.seq);
    const isOwn = isPartOf(moment, recipe);
    const figure =
      (recipe && isOwn ? findRecipeFigure(moment, recipe, includesTopic) : undefined) ??
      chooseFigure(moment, topic, includesTopic);
    const step: StoryStep = {
      seq,
      narration: { kind: 'moment', name, values, condition },
      figure: { ...figure, atMs: history.timeAt(seq) },
    };
    steps.push(!isOwn && findStepRecipe(step, recipes) ? { ...step, isOutsideRecipe: true } : step);
  }
  // A story that consists of whole recipes is not marked as partial merely because other topics are excluded.
  const isOfRecipes =
    steps.length > 0 &&
    steps.every((step) => findStepRecipe(step, recipes)?.topics.every(includesAt(step.seq)));
  const story = createStory(
    'sandbox',
    demoSteps.length > 0
      ? [...trimDemoSteps(demoSteps, recorded), ...steps].sort((a, b) => a.seq - b.seq)
      : steps,
    isPartial ||
      (included.length < all.length && !isOfRecipes) ||
      histories.some(({ isComplete, first }) => !isComplete && first > (run?.sinceSeq ?? -1)),
  );
  return { ...story, notes, ...(recipes.length > 0 && { recipes }) };
}

/** Returns all steps of a demo, or none if it has not begun, one of its topics is excluded, or they would take most of the story's room. */
function selectDemoSteps(steps: readonly StoryStep[], includesAt: (seq: Seq) => (topic: string) => boolean) {
  const fits = steps.length > 1 && steps.length <= STORY_LIMITS.steps / 2;
  return fits && steps.every((step) => listDrawnTopics(step).every(includesAt(step.seq))) ? steps : [];
}

/** A step of the demo lasts for as long as its screen is read, also during later work in the sandbox. Ends each step before that work. */
function trimDemoSteps(steps: readonly StoryStep[], moments: readonly Moment[]): readonly StoryStep[] {
  return steps.map((step, index) => {
    const during = moments.filter((moment) => isDuring(moment, [steps[index - 1] ?? step, step]));
    const settledAtMs =
      (during.findLast(({ isOfDemo }) => isOfDemo)?.entry.atMs ?? Infinity) + DEMO_SETTLE_MS;
    const next = during.find(({ entry }) => entry.atMs > settledAtMs);
    return next ? { ...step, seq: next.entry.seq - 1 } : step;
  });
}

function isDuring({ entry }: Moment, steps: readonly StoryStep[]): boolean {
  return entry.seq > (steps[0]?.seq ?? Infinity) && entry.seq <= (steps.at(-1)?.seq ?? 0);
}

/** Returns the moments of a run's topics and of the brokers, oldest first. A client, ID or group without a known topic is not in its picture. */
export function listScopedMoments(
  history: History,
  { topics, sinceSeq }: Pick<RecordedRun, 'topics' | 'sinceSeq'>,
): readonly Moment[] {
  return listMoments(history, sinceSeq)
    .filter(
      (moment) =>
        moment.entry.seq > sinceSeq && (moment.name === 'broker' || listMomentTopics(moment).length > 0),
    )
    .flatMap((moment) => narrowMoment(moment, (topic) => topics.includes(topic)) ?? []);
}

/** A change of a broker is drawn on a topic of the sandbox's clients, so that it stays in an export without the other topics. */
function findTopic(
  moment: Moment,
  previous: string | undefined,
  includesTopic: (topic: string) => boolean,
): string | undefined {
  const { history, entry } = moment;
  if (entry.kind !== 'brokerChanged') return listMomentTopics(moment).find(includesTopic) ?? previous;
  const own = history.processes
    .list(entry.seq)
    .flatMap((each) => (each.workspace === 'sandbox' ? listUsedTopics(each) : []))
    .filter(includesTopic);
  return own.find((topic) => topic === previous) ?? own.at(-1) ?? previous;
}

/** Returns a moment without the names of excluded topics, or undefined if it concerns only those. */
function narrowMoment(moment: Moment, includesTopic: (topic: string) => boolean): Moment | undefined {
  const topics = listMomentTopics(moment);
  const affected = topics.length > 0 ? topics : listBrokerTopics(moment);
  if (affected.length > 0 && !affected.some(includesTopic)) return undefined;
  const isExcluded = (name: unknown) => typeof name === 'string' && !includesTopic(name);
  let { partition } = moment;
  let values = omitTransactionTopics(moment.values, includesTopic);
  if (isExcluded(partition?.topic)) partition = listWritten(moment).find(({ topic }) => includesTopic(topic));
  if ('readCount' in values && isExcluded(values['topic'])) {
    const { topic, ...others } = values;
    values = { ...others, isInputOmitted: 'true' };
  }
  if (
    concernsSeveralPartitions(moment) &&
    isExcluded(parsePartitionName(String(values['partition']))?.topic)
  ) {
    const { partition: _, offset, indexFile, ...others } = values;
    values = others;
  }
  return { ...moment, partition, values };
}

/** Returns the topics that existed when a broker changed state, or none if the sandbox had no topic yet. */
function listBrokerTopics({ history, name, entry }: Moment): readonly string[] {
  const topics =
    name === 'broker' ? history.cluster.listTopics(entry.seq).filter(({ isInternal }) => !isInternal) : [];
  return topics.some(({ workspace }) => workspace !== 'demo') ? topics.map((topic) => topic.name) : [];
}

/** Returns the topics that a moment concerns, beginning with that of its partition or its client. */
export function listMomentTopics(moment: Moment): readonly string[] {
  const { history, partition, processId, seq, values } = moment;
  if (partition && 'partition' in values && !concernsSeveralPartitions(moment)) return [partition.topic];
  const written = listWritten(moment).map(({ topic }) => topic);
  const own = history.processes.find(processId ?? '', seq);
  const used = own
    ? listUsedTopics(own)
    : (history.externalClients.find(processId ?? '', history.last)?.topics ?? []);
  const others = written.length > 0 ? written : moment.isRoutine ? [] : used;
  return [partition?.topic ?? findClient(moment).topic, ...others].filter((topic) => topic !== undefined);
}

/** Returns true for a rejected call and for the markers of several partitions. Their sentences do not use the value `partition`. */
function concernsSeveralPartitions({ values }: Moment): boolean {
  return 'call' in values || Number(values['markers'] ?? values['total']) > 1;
}

/** Returns the partitions of user topics in the transaction that a moment decides or ends. */
function listWritten({ entry, seq }: Moment): readonly TopicPartition[] {
  if (entry.kind === 'appended') return listUserPartitions(entry.copy.transaction, seq);
  return 'transaction' in entry ? listUserPartitions(entry.transaction, seq) : [];
}

function listUserPartitions(transaction: Transaction | undefined, at: Seq): readonly TopicPartition[] {
  return sliceBy(transaction?.copies ?? [], at).flatMap(({ append }) =>
    isInternalTopic(append.topic) ? [] : append,
  );
}

/** Returns the client.id, transactional ID and topic of the client that a moment is about. */
function findClient({ history, processId, seq }: Moment) {
  const own = history.processes.find(processId ?? '', seq);
  if (own !== undefined)
    return { clientId: own.clientId, ...own.settings, topic: own.writtenTopics[0] ?? own.settings.topic };
  const external = history.externalClients.find(processId ?? '', seq);
  return {
    clientId: (external ?? history.clients.findInstance(processId ?? null))?.clientId,
    transactionalId: external?.transactionalId,
    // A program initializes before it names a topic.
    topic: external?.topics[0] ?? history.externalClients.find(processId ?? '', history.last)?.topics[0],
  };
}

/** Returns true if a moment on a recipe's topic precedes its end, and is about no client but its own and their second instances. */
function isPartOf(moment: Moment, recipe: RecordedRun | undefined): boolean {
  const { history, processId, startSeq } = moment;
  if (recipe === undefined || startSeq > (recipe.endSeq ?? Infinity)) return false;
  if (!processId || !recipe.processIds || recipe.processIds.includes(processId)) return true;
  const findId = (id: string) => history.processes.find(id, moment.entry.seq)?.settings.transactionalId;
  return recipe.processIds.some((id) => findId(id) && findId(id) === findId(processId));
}

/** Returns the figure that a recipe shows live, unless it has no room for the moment's client. */
function findRecipeFigure(
  { history, processId, seq }: Moment,
  { diagram = 'system', ...recipe }: RecordedRun,
  includesTopic: (topic: string) => boolean,
): FigureSpec | undefined {
  const topics = recipe.topics.filter(
    (topic) => includesTopic(topic) && history.cluster.findTopic(topic, seq),
  );
  const clients = history.processes
    .list(seq)
    .filter((each) => listOutputTopics(each).some((topic) => topics.includes(topic)))
    .slice(0, diagram === 'system' ? RECIPE_CLIENTS_MAX : 1);
  const main = clients.find(({ settings }) => settings.topic === topics.at(-1)) ?? clients[0];
  if (main === undefined || (processId && !clients.some(({ id }) => id === processId))) return undefined;
  const panel = { clientIds: [main.clientId], process: main.id, topics };
  return { diagram, panels: [panel], namedProcess: processId ?? '' };
}

function chooseFigure(
  moment: Moment,
  topicName: string | undefined,
  includesTopic: (topic: string) => boolean,
): FigureSpec {
  const { history, name, processId, partition, seq } = moment;
  const topic = history.cluster.findTopic(topicName ?? '', seq);
  const { clientId, transactionalId } = findClient(moment);
  const clientIds = clientId ? [clientId] : [];
  const own = topicName === undefined ? [] : [{ topic: topicName, partition: partition?.partition ?? 0 }];
  const ofTransaction = listTransactionPartitions(moment, transactionalId);
  const written =
    partition || !ofTransaction.some((each) => includesTopic(each.topic))
      ? [...ofTransaction, ...own]
      : ofTransaction;
  const isStepping = history.faults.stepping.at(seq)?.isOn;
  if (name === 'topicDeleted')
    return { diagram: 'system', panels: [{ clientIds, topics: listTopics(own), partitions: [] }] };
  // Earlier versions did not record the state of topics, without which lanes cannot be drawn.
  if (topic === undefined || (SEQUENCE_MOMENTS.includes(name) && !isStepping))
    return {
      diagram: 'sequence',
      panels: [{ clientIds, process: processId ?? undefined, topics: listTopics(written) }],
    };
  if (topic.minIsr !== null && REPLICA_MOMENTS.includes(name) && !isStepping)
    return {
      diagram: 'replicas',
      panels: [{ clientIds: [], topics: [topic.name], partition: partition?.partition ?? 0 }],
    };
  const concerned = [...listInputPartitions(moment), ...written];
  const process = history.processes.find(processId ?? '', seq);
  // A producer's topics stay in the picture between its transactions, and without any.
  const outputs = (process?.writtenTopics ?? []).filter(includesTopic).map((each) => ({ topic: each }));
  const topics = listTopics([...concerned, ...outputs]);
  const partitions = topics.flatMap((each) => {
    const all = history.cluster.listPartitions(each, seq).map((state) => ({ ...state, topic: each }));
    if (all.length <= TOPIC_LANES_MAX) return all;
    const needed = all.filter((one) => concerned.some((other) => isSamePartition(one, other)));
    const others = all.filter((one) => one.logEndOffset > 0 && !needed.includes(one));
    return [...needed, ...others].slice(0, Math.max(TOPIC_LANES_MAX, needed.length));
  });
  return {
    diagram: 'system',
    panels: [
      {
        clientIds,
        process: processId ?? undefined,
        topics,
        partitions: partitions.slice(0, FIGURE_NAMES_MAX).map(partitionName),
      },
    ],
  };
}

/** Returns the partitions of user topics in the latest transaction of a moment's client or, if it has none, of its ID. */
function listTransactionPartitions(
  { history, processId, seq }: Moment,
  transactionalId: string | null | undefined,
): readonly TopicPartition[] {
  const all = history.transactions.list(transactionalId ?? '', seq);
  return listUserPartitions(all.findLast((each) => each.processId === processId) ?? all.at(-1), seq);
}

/** Returns the first partitions with records of the topic that a consumer or processor reads. */
function listInputPartitions({ history, entry, processId, seq }: Moment): readonly TopicPartition[] {
  const topic = history.processes.find(processId ?? '', entry.seq)?.settings.consumer?.topic;
  if (topic === undefined) return [];
  return history.cluster
    .listPartitions(topic, seq)
    .filter(({ logEndOffset }) => logEndOffset > 0)
    .slice(0, TOPIC_LANES_MAX)
    .map(({ partition }) => ({ topic, partition }));
}

function listTopics(partitions: readonly Pick<TopicPartition, 'topic'>[]): readonly string[] {
  return [...new Set(partitions.map(({ topic }) => topic))].slice(0, FIGURE_NAMES_MAX);
}

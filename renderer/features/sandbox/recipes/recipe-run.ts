/** Starts and ends one run of a recipe, and reads its progress. It uses only the lab's calls, so it also runs without a window. */
import { findFreeName } from '#core/base/free-name.ts';
import { isSameProducer } from '#core/base/same-producer.ts';
import { listNamedTopics } from '#core/lab-api/record-template.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import type { FaultsView } from '#core/lab-api/views/fault-views.ts';
import type { ProcessView, ProducerSettings, TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { findPreset, holdsReplication } from '../../faults/fault-rules.ts';
import type { CallLab } from '../next/sandbox-action.ts';
import { command, deliver, miss, type RecipeProgress, type RecipeState, step } from './recipe-progress.ts';
import type { Recipe } from './recipes.ts';

/** The number of offsets of each partition from which the progress is derived. */
const RECORDS_MAX = 200;
const RECORD_SETTINGS: readonly string[] = [
  'template',
  'list',
  'recordTopics',
  'recordsPerTransaction',
  'autoRate',
] satisfies (keyof ProducerSettings)[];

/** A recipe, with its clients as they were started. */
export interface RecipeRun extends Pick<RecipeState, 'process' | 'producer'> {
  readonly recipe: Recipe;
  readonly recorded: RecordedRun;
  /** The lab's transaction version before the recipe was repeated under the other one. */
  readonly earlierVersion?: TransactionVersion | undefined;
}

/**
 * Creates a recipe's topics and clients. It gets topics of its own, where earlier records cannot be mistaken for its result.
 * @param defaults The settings of a new producer. A topic or an ID that is taken gets a numeric suffix.
 */
export async function startRun(
  call: CallLab,
  recipe: Recipe,
  defaults: ProducerSettings,
): Promise<RecipeRun> {
  const { template = defaults.template, config, partitionCount = 1, topicConfigs, replication } = recipe;
  const { seq: sinceSeq, nowMs: startedAtMs } = await call('lab.describe', null);
  const settings = { ...defaults, template, config: { ...defaults.config, ...config } };
  const plain = { ...settings, name: 'web-shop', transactionalId: null };
  const [first, second] = await call('sandbox.load', {
    topics: [{ name: defaults.topic, partitions: partitionCount, configs: topicConfigs, replication }],
    producers: recipe.hasPlainProducer ? [settings, plain] : [settings],
  });
  if (first === undefined) throw new Error('The lab started no producer for the recipe.');
  const process = recipe.hasProcessor ? await startProcessor(call, first.settings.topic) : first;
  const producer = second ?? first;
  const recorded: RecordedRun = {
    id: recipe.id,
    topics: [...new Set([producer.settings.topic, process.settings.topic])],
    sinceSeq,
    startedAtMs,
    diagram: recipe.tab === 'batches' ? 'producer' : (recipe.tab ?? 'system'),
    processIds: [...new Set([process.id, producer.id])],
  };
  await call('sandbox.recordRecipe', recorded);
  return { recipe, producer, process, recorded };
}

async function startProcessor(call: CallLab, topic: string): Promise<ProcessView> {
  const { topics, transactionalIds } = await call('lab.ownership', {});
  const isTaken = (wanted: string) => [...topics, ...transactionalIds].some(({ name }) => name === wanted);
  const groupId = findFreeName(`${topic}-enricher`, (name) => isTaken(`${name}-1`));
  return call('consumers.start', {
    topic,
    groupId,
    isolation: 'read_committed',
    commitMode: 'manual',
    output: { topic: findFreeName(`${topic}-out`, isTaken), transactionalId: `${groupId}-1` },
  });
}

/** Releases the replication if a run holds it. Its other faults and its stepping apply only to its own clients, so they can stay. */
export async function releaseOthers(call: CallLab, run: RecipeRun): Promise<void> {
  if (run.recipe.fault === 'holdReplication') await removeOwnRules(call, run);
}

/** Turns off the fault, the stepping and the transaction version that a run turned on. Later steps are no longer the run's. */
export async function closeRun(call: CallLab, run: RecipeRun): Promise<void> {
  await removeOwnRules(call, run);
  await call('sandbox.endRecipe', null);
  const { earlierVersion: transactionVersion } = run;
  if (
    transactionVersion !== undefined &&
    transactionVersion !== (await call('lab.describe', null)).transactionVersion
  )
    await call('lab.setTransactionVersion', { transactionVersion });
}

/**
 * Turns stepping off, and removes the previous run's clients, their second instances, their open transactions and the fault that it left. Its
 * topics stay, and so do the `editedIds`, which have the user's own records.
 */
export async function endRun(
  call: CallLab,
  run: RecipeRun | undefined,
  editedIds: readonly string[] = [],
): Promise<void> {
  if (run) await removeOwnRules(call, run);
  const { value: processes } = await call('producers.list', {});
  const clients = run ? [run.producer, run.process].flatMap((own) => listInstances(processes, own)) : [];
  await call('sandbox.unload', {
    processes: clients.map(({ id }) => id).filter((id) => !editedIds.includes(id)),
  });
  await call('sandbox.endRecipe', null);
}

async function removeOwnRules(call: CallLab, { recipe, process }: RecipeRun): Promise<void> {
  for (const rule of listRules((await call('faults.list', {})).value, [process]))
    if (isOwnRule(recipe, rule)) await call('faults.remove', { id: rule.id });
}

/** Returns a run's progress in the present. It reads everything at once, because the window's views reload at different times. */
export async function readProgress(call: CallLab, run: RecipeRun): Promise<RecipeProgress> {
  const { recipe, recorded } = run;
  const { id, clientId, settings } = run.process;
  const [processes, moments, diagram, faults, { brokers }, system, lanes] = await Promise.all([
    call('producers.list', {}),
    call('story.moments', { sinceSeq: recorded.sinceSeq, process: id }),
    recipe.tab === 'batches' ? call('diagrams.producer', { clientIds: [clientId], topics: [] }) : null,
    call('faults.list', {}),
    call('lab.describe', null),
    call('diagrams.system', {}),
    call('lanes.list', { topics: [settings.topic], recordsMax: RECORDS_MAX }),
  ]);
  const instances = listInstances(processes.value, run.process);
  const [[process], [producer]] = [instances, listInstances(processes.value, run.producer)];
  if (process?.id !== id || producer === undefined) return miss('removed');
  if (!hasSameSettings(process, run.process) || !hasSameSettings(producer, run.producer))
    return miss('changed');
  if (!hasSuitableRecords(recipe, process) || !hasSuitableRecords(recipe, producer)) return miss('changed');
  if (brokers.length > 0 && brokers.every(({ state }) => state !== 'running')) return startBrokers(brokers);
  if (await hasTopicChanged(call, run, lanes.value.length)) return miss('changed');
  if (recipe.readsLog && lanes.value.some(({ logEndOffset }) => logEndOffset > RECORDS_MAX))
    return miss('crowded');
  const clients = [producer, ...instances];
  const nodes = [`transaction:${settings.transactionalId}`, ...clients.map((each) => `client:${each.id}`)];
  const { waiting = [], retries = [] } = system?.protocol ?? {};
  return findProgress(recipe, {
    process,
    producer,
    instances,
    moments: moments.value,
    lanes: lanes.value,
    waiting: waiting.filter(({ from }) => nodes.includes(from)),
    retries: retries.filter(({ from }) => nodes.includes(from)),
    isStepped: isSameProducer({ ...settings, process: id }, faults.value.stepping.target),
    stickyRuns: diagram?.stickyRuns ?? [],
    rules: listRules(faults.value, clients),
    brokers,
  });
}

/** Returns the recipe's own progress, after the steps that start brokers, clear other faults and resume clients. */
function findProgress(recipe: Recipe, state: RecipeState): RecipeProgress {
  const { process, instances, brokers, rules, waiting } = state;
  if (recipe.tab !== 'replicas' && brokers.some((each) => each.state !== 'running'))
    return startBrokers(brokers);
  const progress = recipe.follow(state);
  if (progress.status !== 'running') return progress;
  const foreign = rules.find((rule) => !isOwnRule(recipe, rule));
  if (foreign)
    return step('otherFault', { name: 'clearFault', call: 'faults.remove', input: { id: foreign.id } });
  if (!recipe.isStepped && waiting[0]) return deliver('inTheWay', waiting[0]);
  const paused = instances.find((each) => each.state === 'paused' && (each !== process || !each.clientState));
  return paused ? command('notRunning', 'resume', paused) : progress;
}

function startBrokers(brokers: RecipeState['brokers']): RecipeProgress {
  const isChanging = brokers.some(({ state }) => state === 'starting' || state === 'stopping');
  return step(
    'brokerDown',
    isChanging ? undefined : { name: 'startBrokers', call: 'broker.start', input: null },
  );
}

async function hasTopicChanged(call: CallLab, { recipe, process }: RecipeRun, partitionCount: number) {
  if (!recipe.hasProcessor && partitionCount > (recipe.partitionCount ?? 1)) return true;
  if (recipe.topicConfigs === undefined) return false;
  const configs = await call('topics.configs', { topic: process.settings.topic });
  return Object.entries(recipe.topicConfigs).some(([name, value]) => configs[name] !== value);
}

/** Returns a client, unless it was removed, and its second instances. A process ID can be reused after a reset. */
function listInstances(processes: readonly ProcessView[], own: ProcessView): readonly ProcessView[] {
  return processes.filter((each) =>
    each.id === own.id
      ? each.startedAtMs === own.startedAtMs
      : own.settings.transactionalId !== null && hasSameSettings(each, own),
  );
}

/** The user can follow a recipe with other records. */
function hasSameSettings(a: ProcessView, b: ProcessView): boolean {
  const omitRecords = (name: string, value: unknown) => (RECORD_SETTINGS.includes(name) ? undefined : value);
  return JSON.stringify(a.settings, omitRecords) === JSON.stringify(b.settings, omitRecords);
}

/** Returns whether a producer's records go to the recipe's topic, with the recipe's key if it depends on one. */
function hasSuitableRecords({ template }: Recipe, { settings }: ProcessView): boolean {
  if (listNamedTopics(settings).some((topic) => topic !== settings.topic)) return false;
  return (
    settings.template?.partition === undefined &&
    (template === undefined || template.key === settings.template?.key)
  );
}

function listRules({ rules }: FaultsView, clients: readonly ProcessView[]): FaultsView['rules'] {
  return rules.filter(({ rule: { match } }) =>
    clients.some(
      ({ clientId, settings: { topic, transactionalId } }) =>
        (match.clientId ?? clientId) === clientId &&
        (match.topic ?? topic) === topic &&
        (match.transactionalId ?? transactionalId) === transactionalId,
    ),
  );
}

function isOwnRule({ fault }: Recipe, rule: FaultsView['rules'][number]): boolean {
  return (
    fault !== undefined && fault === (holdsReplication(rule) ? 'holdReplication' : findPreset(rule)?.kind)
  );
}

import { sleep } from '#core/base/clock.ts';
import { findFreeName } from '#core/base/free-name.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import { growTopic } from '../clients/lab-clients.ts';
import { deleteSandboxTopic } from '../commands/delete-topic.ts';
import {
  cleanSandboxLog,
  configureSandboxTopic,
  readLogConfigs,
  rollSandboxSegment,
} from '../commands/log-cleanup.ts';
import { checkSandboxTopic, createSandboxTopic, listSandboxTopics } from '../commands/sandbox-topics.ts';
import type { Lab } from '../lab.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import { startProcess } from './producer-calls.ts';
import type { SourceQueries } from './source-queries.ts';

const START_WAIT = { maxMs: 3_000, pollMs: 20 };

/** The query that lists the sandbox's topics. */
export const TOPIC_QUERIES: SourceQueries<'topics'> = {
  'topics.list': async (_, { getSource }) => {
    const { state } = await getSource();
    return state === undefined ? [] : listSandboxTopics(state);
  },
};

/** Returns the handlers of the `sandbox.*` and `topics.*` calls. */
export function createSandboxCalls(lab: Lab): NamespaceHandlers<'sandbox' | 'topics'> {
  return {
    'topics.create': ({ topic, partitions, ...options }) =>
      createSandboxTopic(lab, topic, partitions, options),
    'topics.grow': async ({ topic, partitions }) => {
      await checkSandboxTopic(lab, topic);
      await growTopic(lab, topic, partitions);
    },
    'topics.configs': ({ topic }) => readLogConfigs(lab, topic),
    'topics.configure': (input) => configureSandboxTopic(lab, input),
    'topics.rollSegment': (input) => rollSandboxSegment(lab, input),
    'topics.cleanLog': (input) => cleanSandboxLog(lab, input),
    'topics.delete': ({ topic }) => deleteSandboxTopic(lab, topic),
    'sandbox.load': (setup) => loadSetup(lab, setup),
    'sandbox.recordRecipe': (recipe) => {
      lab.endRecipe();
      lab.recipes = [...lab.recipes, recipe].slice(-STORY_LIMITS.steps);
    },
    'sandbox.endRecipe': () => {
      if (lab.stepper.isExclusive) lab.stepper.stop('released');
      lab.endRecipe();
    },
    'sandbox.unload': ({ processes }) => unloadClients(lab, processes),
  };
}

async function unloadClients(lab: Lab, processIds: readonly string[]): Promise<void> {
  const { processes, cluster, history, workspaces } = lab;
  const clients = processes
    .all()
    .filter(({ id, workspace }) => workspace === 'sandbox' && processIds.includes(id));
  await Promise.all(clients.map((client) => processes.discard(client)));
  // A write that still waits would open another transaction.
  lab.stepper.stop('released', clients);
  await cluster.refresh?.();
  // A headline can still name an external client, and the producer of a transaction that stays open.
  const named = history.externalClients.list().map(({ id }) => id);
  for (const { transactionalId: id, state } of cluster.metadata.transactions()) {
    const owner =
      history.transactions.findLatest(id, history.last)?.processId ?? workspaces.findEpochHolder(id);
    if (state !== 'Ongoing' || owner === null || history.processes.find(owner)?.workspace === 'demo')
      continue;
    // Its timeout would otherwise take the headline during later work. If the coordinator is down, the next recipe must still start.
    const isAborted =
      clients.some((client) => client.id === owner) &&
      (await cluster.admin.releaseTransactionalId(id, { keepsId: true }).then(
        () => true,
        () => false,
      ));
    if (!isAborted) named.push(owner);
  }
  processes.reuseLabels(named);
}

/**
 * Waits until a producer has started, so that a set-up's producers always start in the same order. The wait is limited, because a fault
 * can hold a producer's first request.
 */
async function waitForStart({ clock, processes }: Lab, process: ProcessView | undefined): Promise<void> {
  const untilMs = clock.nowMs() + START_WAIT.maxMs;
  while (process && processes.get(process.id).state === 'starting' && clock.nowMs() < untilMs)
    await sleep(clock, START_WAIT.pollMs);
}

async function loadSetup(lab: Lab, { topics, producers }: InputOf<'sandbox.load'>): Promise<ProcessView[]> {
  const topicNames = new Map<string, string>();
  for (const { name, partitions, ...options } of topics) {
    // The suffix has no hyphen, because a topic named `orders-2` would look like a partition.
    const freeName = findFreeName(name, (candidate) => lab.cluster.metadata.isTopicNameTaken(candidate), '');
    topicNames.set(name, freeName);
    await createSandboxTopic(lab, freeName, partitions, options);
  }
  const isIdTaken = (id: string): boolean => lab.workspaces.findTransactionalIdOwner(id) !== undefined;
  const views: ProcessView[] = [];
  for (const settings of producers) {
    await waitForStart(lab, views.at(-1));
    const topic = topicNames.get(settings.topic) ?? settings.topic;
    const transactionalId = settings.transactionalId && findFreeName(settings.transactionalId, isIdTaken);
    const view = await startProcess(lab, { ...settings, topic, transactionalId }, 'sandbox');
    // Assign the record letter now, so that it does not depend on which producer is ready first.
    lab.processes.recordNumbers.takeOver(lab.processes.get(view.id));
    views.push(view);
  }
  return views;
}

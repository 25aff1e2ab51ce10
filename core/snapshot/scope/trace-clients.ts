/** Follows the clients of an experiment through its steps, to find the topics, patterns and lists that each has had. */
import type { ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import {
  findStepList,
  listActors,
  listClients,
  listSendCounts,
} from '#core/lab-api/experiment/experiment-clients.ts';
import { DEFAULT_TEMPLATE, listNamedTopics, toPatternKey } from '#core/lab-api/record-template.ts';
import type { DatedTopic, ProducerSettings } from '#core/lab-api/views/lab-views.ts';

const SENDS = /^producers\.(send|sendTombstone|startAuto|killInTransaction)$/;

/** A topic as the step at a position names it. */
export type UsedTopic = DatedTopic & { readonly seq: number };

/** A pattern or a list, which the instances of a producer share. */
export interface TracedRecords {
  /** The position of the step that set it. */
  readonly seq: number;
  /** False for the default pattern. */
  readonly hasContents: boolean;
  readonly holders: Set<TracedClient>;
  /** True if a record of it was sent, or a client has it at the end. */
  isNeeded: boolean;
  /** The number of a list's first records that the steps can send, whatever their outcomes. Infinite after an auto-send. */
  reach: number;
}

/** One client. Its letter can later belong to another. */
export interface TracedClient {
  readonly start: ExperimentStep;
  settings: ProducerSettings;
  readonly topics: UsedTopic[];
  /** Oldest first. */
  readonly records: TracedRecords[];
}

/** A step with the clients that its letters stand for. */
export interface TracedStep {
  readonly step: ExperimentStep;
  readonly clients: ReadonlyMap<string, TracedClient>;
  /** The pattern or list that the step assigned, by client letter. */
  readonly given: ReadonlyMap<string, TracedRecords>;
}

/** Returns each step with its clients, which have what all the steps gave them. */
export function traceClients(steps: readonly ExperimentStep[]): readonly TracedStep[] {
  const starts = listClients(steps);
  const sendCounts = listSendCounts(steps);
  const clients = new Map<string, TracedClient>();
  const present = new Set<TracedClient>();
  const traced = steps.map((step, index): TracedStep => {
    const { call, input, seq } = step;
    const actors = listActors(step).flatMap((letter) => clients.get(letter) ?? []);
    const [actor] = actors;
    const topics = step.topics.map((topic) => ({ ...topic, seq }));
    const given = new Map<string, TracedRecords>();
    for (const { process, settings } of starts.filter((each) => each.index === index)) {
      const names = [settings.topic, ...listNamedTopics(settings)];
      const own = topics.filter(({ name }) => call !== 'sandbox.load' || names.includes(name));
      const client = { start: step, settings, topics: own, records: [] };
      const records = actor?.records.at(-1) ?? createRecords(seq, settings);
      if (call === 'clients.restore') records.reach = input.listPosition;
      give(records, client);
      given.set(process, records);
      clients.set(process, client);
      present.add(client);
    }
    if (call === 'sandbox.unload' || call === 'producers.dismiss')
      for (const each of actors) present.delete(each);
    // These steps also have the topics of other clients, or those of a rule.
    if (call !== 'sandbox.unload' && !call.startsWith('faults.')) actor?.topics.push(...topics);
    if (actor && call === 'producers.configure') actor.settings = input.settings;
    if (actor && call === 'producers.setRecords' && input.records) {
      const records = createRecords(seq, input.records);
      // In an edited list, each instance continues from its own place.
      if ('list' in input.records && input.records.position > 0)
        records.reach = Math.max(input.records.position, actor.records.at(-1)?.reach ?? 0);
      for (const each of new Set([actor, ...present])) if (isInstance(each, actor)) give(records, each);
      given.set(input.process, records);
    }
    // An auto-send goes on with whatever its producer is given.
    const automatic = step.outcome.records.flatMap((row) =>
      row.isUncounted && row.count > 0 ? (clients.get(row.process) ?? []) : [],
    );
    if (SENDS.test(call)) markNeeded(actors, call === 'producers.startAuto' ? Infinity : sendCounts[index]);
    markNeeded(automatic, Infinity);
    return { step, clients: new Map(clients), given };
  });
  markNeeded([...present]);
  return traced;
}

/** Returns how many first records the steps need of each of their lists, by ID. It is at least one, and at most the list's length. */
export function countNeededRecords(steps: readonly ExperimentStep[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { step, given } of traceClients(steps)) {
    const list = findStepList(step);
    if (list === undefined) continue;
    const [{ reach } = { reach: Infinity }] = given.values();
    // Restored instances each name the list, and one continues where the other has committed.
    counts.set(list.id, Math.min(list.count, (counts.get(list.id) ?? 0) + Math.max(1, reach)));
  }
  return counts;
}

function markNeeded(clients: readonly TracedClient[], sendCount = 0): void {
  for (const records of clients.flatMap((client) => client.records.slice(-1))) {
    records.isNeeded = true;
    records.reach += sendCount;
  }
}

function createRecords(seq: number, { template, list }: Pick<ProducerSettings, 'template' | 'list'>) {
  const isOwnPattern = toPatternKey(template ?? DEFAULT_TEMPLATE) !== toPatternKey(DEFAULT_TEMPLATE);
  return {
    seq,
    hasContents: isOwnPattern || list !== undefined,
    holders: new Set<TracedClient>(),
    isNeeded: false,
    reach: 0,
  };
}

function give(records: TracedRecords, client: TracedClient): void {
  records.holders.add(client);
  client.records.push(records);
}

/** Follows `ProcessManager.listInstances`. Deleting a topic removes its clients, so the topic is compared by its identity. */
function isInstance(a: TracedClient, b: TracedClient): boolean {
  const toKey = ({ settings: { transactionalId, topic, consumer }, topics }: TracedClient) =>
    JSON.stringify([
      transactionalId,
      topic,
      consumer,
      topics.findLast(({ name }) => name === topic)?.createdAtMs,
    ]);
  return a === b || (a.settings.transactionalId !== null && toKey(a) === toKey(b));
}

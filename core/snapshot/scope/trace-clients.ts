/** Follows the clients of an experiment through its steps, to find the topics, patterns and lists that each has had. */
import type { ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import { isSend, listActors, listClients } from '#core/lab-api/experiment/experiment-clients.ts';
import type { StepCall } from '#core/lab-api/experiment/step-inputs.ts';
import { listNamedTopics } from '#core/lab-api/record-template.ts';
import type { DatedTopic, ProducerSettings } from '#core/lab-api/views/lab-views.ts';

/** A topic as the step at a position names it. */
export type UsedTopic = DatedTopic & { readonly seq: number };

/** A pattern or a list, which the instances of a producer share. */
export interface TracedRecords extends Pick<ProducerSettings, 'template' | 'list'> {
  /** The position of the step that set it. */
  readonly seq: number;
  readonly holders: Set<TracedClient>;
  /** The kinds of steps that sent from it. An auto-send counts as `producers.startAuto`. */
  readonly sends: Set<StepCall>;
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
  const clients = new Map<string, TracedClient>();
  const present = new Set<TracedClient>();
  return steps.map((step, index): TracedStep => {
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
      for (const each of new Set([actor, ...present])) if (isInstance(each, actor)) give(records, each);
      given.set(input.process, records);
    }
    // An auto-send goes on with whatever its producer is given.
    // The end of its earlier transaction only moves records to another status, and so adds up to 0.
    const automatic = step.outcome.records.filter(({ isUncounted }) => isUncounted);
    for (const [process, rows] of Map.groupBy(automatic, (row) => row.process))
      if (rows.reduce((sum, { count }) => sum + count, 0) > 0)
        clients.get(process)?.records.at(-1)?.sends.add('producers.startAuto');
    if (isSend(step)) actor?.records.at(-1)?.sends.add(call);
    return { step, clients: new Map(clients), given };
  });
}

function createRecords(seq: number, { template, list }: Pick<ProducerSettings, 'template' | 'list'>) {
  return { seq, template, list, holders: new Set<TracedClient>(), sends: new Set<StepCall>() };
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

/** An experiment with the records of its lists, which is all that is needed to play it. */

import { toConsumerProcess } from '#core/lab-api/consumer-process.ts';
import type { Changes, Experiment, ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import {
  applyChanges,
  findStepList,
  listClients,
  toProperties,
} from '#core/lab-api/experiment/experiment-clients.ts';
import type { ListSetting } from '#core/lab-api/records/list-setting.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';

/** Each list of the steps has exactly the records that `lists` has under its ID. */
export interface Script {
  readonly experiment: Experiment;
  readonly lists: ReadonlyMap<string, readonly ListRecord[]>;
}

/** An experiment with a function that returns each of its lists. A list that was cut ends in nulls. */
export interface ScriptSource {
  readonly experiment: Experiment;
  readList(list: ListSetting): Promise<readonly (ListRecord | null)[]>;
}

/**
 * Reads the lists of an experiment. One whose end was not kept is marked as cut.
 * @param createId Gives the lists new IDs.
 */
export async function readScript(
  experiment: Experiment,
  readList: ScriptSource['readList'],
  createId: (id: string) => string = (id) => id,
): Promise<Script> {
  const kept = new Map<string, { readonly id: string; readonly records: readonly ListRecord[] }>();
  const steps: ExperimentStep[] = [];
  for (const step of experiment.steps) {
    const stored = findStepList(step);
    if (stored === undefined) {
      steps.push(step);
      continue;
    }
    const { id, records } = kept.get(stored.id) ?? {
      id: createId(stored.id),
      records: (await readList(stored)).filter((record) => record !== null),
    };
    kept.set(stored.id, { id, records });
    const list = {
      ...stored,
      id,
      ...(records.length < stored.count && { count: records.length, isCut: true }),
    };
    steps.push(withList(step, list));
  }
  const lists = new Map([...kept.values()].map(({ id, records }) => [id, records]));
  return { experiment: { ...experiment, steps }, lists };
}

function withList(step: ExperimentStep, list: ListSetting): ExperimentStep {
  if (step.call === 'clients.restore')
    return { ...step, input: { ...step.input, settings: { ...step.input.settings, list } } };
  if (step.call !== 'producers.setRecords' || !step.input.records || !('list' in step.input.records))
    return step;
  return { ...step, input: { ...step.input, records: { ...step.input.records, list } } };
}

/** Returns an experiment whose steps start their clients with changed settings. Its outcomes are still those without the changes. */
export function changeExperiment(
  experiment: Experiment,
  { settings, transactionVersion, partitions }: Changes,
): Experiment {
  const originals = listClients(experiment.steps);
  const latest = new Map<string, ProducerSettings>();
  const change = <Settings extends ProducerSettings>(original: Settings, letter = ''): Settings => {
    const changed = { ...original, ...applyChanges(original, letter, settings) };
    latest.set(letter, changed);
    return changed;
  };
  const steps = experiment.steps.map((step, index): ExperimentStep => {
    const [letter] = step.started;
    switch (step.call) {
      case 'lab.setTransactionVersion':
        return transactionVersion === undefined ? step : { ...step, input: { transactionVersion } };
      case 'producers.start':
        return { ...step, input: change(step.input, letter) };
      case 'producers.configure':
        return {
          ...step,
          input: { ...step.input, settings: change(step.input.settings, step.input.process) },
        };
      case 'clients.restore':
        return { ...step, input: { ...step.input, settings: change(step.input.settings, letter) } };
      case 'sandbox.load': {
        const producers = step.input.producers.map((each, position) => change(each, step.started[position]));
        return { ...step, input: { ...step.input, producers } };
      }
      case 'consumers.start': {
        const { consumer, transactionalId } = change(toConsumerProcess(step.input), letter);
        const { groupId, isolation } = consumer ?? step.input;
        const output = step.input.output && { ...step.input.output, transactionalId };
        return { ...step, input: { ...step.input, groupId, isolation, output } };
      }
      case 'producers.startSecondInstance': {
        const first = latest.get(step.input.process);
        const original = originals.find((each) => each.index === index)?.settings;
        if (!first || !original) return step;
        return { ...step, input: { ...step.input, changes: listOverrides(first, change(original, letter)) } };
      }
      default:
        return step;
    }
  });
  return {
    ...experiment,
    steps: partitions ? repartition(steps, partitions) : steps,
    transactionVersion: transactionVersion ?? experiment.transactionVersion,
  };
}

/** The partitions that a topic had keep their brokers, so that a killed broker still leads the same ones. */
function repartition(steps: readonly ExperimentStep[], { topic, count }: NonNullable<Changes['partitions']>) {
  const uses = steps.flatMap(({ topics }) => topics.filter(({ name }) => name === topic));
  const had = uses.find((use) => use.replicas?.length)?.replicas ?? [[1]];
  const replicas = Array.from({ length: count }, (_, index) => {
    const last = had.at(-1) ?? [];
    const shift = index - had.length + 1;
    return had[index] ?? last.map((_, position) => last[(position + shift) % last.length] ?? 1);
  });
  return steps.map((step): ExperimentStep => {
    const topics = step.topics.map((each) => (each.name === topic ? { ...each, replicas } : each));
    if (step.call === 'topics.create' && step.input.topic === topic)
      return { ...step, topics, input: { ...step.input, partitions: count } };
    if (step.call !== 'sandbox.load') return { ...step, topics };
    const created = step.input.topics.map((each) =>
      each.name === topic ? { ...each, partitions: count } : each,
    );
    return { ...step, topics, input: { ...step.input, topics: created } };
  });
}

/** Returns the settings in which a second instance differs from the first. */
function listOverrides(first: ProducerSettings, second: ProducerSettings) {
  const [had, wanted] = [toProperties(first), toProperties(second)];
  return Object.keys({ ...had, ...wanted })
    .filter((key) => had[key] !== wanted[key] && (key !== 'transaction.timeout.ms' || key in wanted))
    .map((key) => ({ key, value: wanted[key] ?? null }));
}

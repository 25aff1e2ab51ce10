/**
 * Decides which steps of an experiment an export may have. A client is kept or left out with all its steps, because a part of them could
 * not be played. It is left out if it used a topic that is not exported, or if its pattern or list can have a deleted record.
 */
import type {
  Experiment,
  ExperimentStep,
  ExperimentView,
  Omission,
} from '#core/lab-api/experiment/experiment.ts';
import {
  continueAutoSends,
  listActors,
  mergeRefreshed,
} from '#core/lab-api/experiment/experiment-clients.ts';
import { findStep, listTopics } from '#core/lab-api/experiment/experiment-parts.ts';
import { addOutcomes } from '#core/lab-api/experiment/outcome.ts';
import { hasOwnRecords } from '#core/lab-api/record-template.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { formatExperiment, parseExperiment } from '../archive/stored-experiment.ts';
import type { SnapshotHistory } from '../archive/write-archive.ts';
import { hasPart, type ResolvedSelection } from '../source/resolve-selection.ts';
import { listSharedTopics, type RecordSettings, selectSettings, toRecordsKey } from './client-settings.ts';
import { isDeletedSince } from './deleted-records.ts';
import { listNames, type NameScope } from './names.ts';
import { toSentPattern } from './sent-records.ts';
import {
  type TracedClient,
  type TracedRecords,
  type TracedStep,
  traceClients,
  type UsedTopic,
} from './trace-clients.ts';

/** An export. `history` is the source's, before the scope is applied. */
interface Export extends ResolvedSelection {
  readonly history: SnapshotHistory;
  readonly scope: NameScope | null | undefined;
  /** The `toRecordsKey` of each pattern and list that a producer has at the end, if the export includes unsent records. */
  readonly finalKeys: ReadonlySet<string>;
}

/** Returns the part of a source's experiment that an export has, exactly as a reader of the file gets it. */
export function selectExperiment(
  view: ExperimentView,
  selected: ResolvedSelection,
  history: SnapshotHistory | null,
  options: Pick<Export, 'scope' | 'finalKeys'>,
): ExperimentView {
  const kept = selectSteps(view, selected, history, options);
  const { unsentTopics } = 'missing' in view ? view : view.experiment;
  // The logs have those records whether or not the file has the steps.
  return 'missing' in kept ? { ...kept, unsentTopics: selectNames(unsentTopics, selected) } : kept;
}

function selectSteps(
  ...[view, selected, history, { scope, finalKeys }]: Parameters<typeof selectExperiment>
): ExperimentView {
  if ('missing' in view) return view;
  const { selection } = selected;
  if (history === null || !hasPart(selection, 'logs') || !hasPart(selection, 'timeline'))
    return { missing: 'unexported' };
  const exported = { ...selected, history, scope, finalKeys };
  const { base, ...own } = view.experiment;
  const experiment = new StepSelector(own, exported).select();
  const { steps, omissions } = experiment;
  if (steps.some(({ atMs }) => atMs < (selection.fromMs ?? 0))) return { missing: 'unexported' };
  if (!steps.some(({ started }) => started.length > 0) && omissions.includes('unexported'))
    return { missing: 'unexported' };
  if (steps.length === 0 && omissions.includes('laterSteps')) return { missing: 'tooLarge' };
  const isInRange = own.steps.every(({ atMs }) => atMs <= (selection.toMs ?? Infinity));
  const kept = base && isInRange ? selectBase(base, exported) : undefined;
  const parse = (each: Experiment) => parseExperiment(Buffer.from(formatExperiment(each)));
  const whole = kept && parse({ ...experiment, base: kept });
  return whole && 'experiment' in whole ? whole : parse(experiment);
}

function selectNames(topics: readonly string[] | undefined, { choice }: ResolvedSelection) {
  return topics?.filter((topic) => choice.selected.some(({ name }) => name === topic));
}

/** Returns the exported part of a run's base, or undefined if that has none of the changes. */
function selectBase({ experiment: all, changes }: NonNullable<Experiment['base']>, exported: Export) {
  // Its times are those of another run.
  const selection = { ...exported.selection, fromMs: null, toMs: null };
  const experiment = new StepSelector(all, { ...exported, selection }).select();
  const letters = experiment.steps.flatMap(({ started }) => started);
  const settings = changes.settings.filter(({ process }) => letters.includes(process));
  const { transactionVersion, partitions, omitted } = changes;
  const findTime = ({ steps }: Experiment) => omitted && findStep(steps, omitted)?.atMs;
  const kept = {
    settings,
    transactionVersion,
    partitions:
      partitions && listTopics(experiment.steps).includes(partitions.topic) ? partitions : undefined,
    omitted: findTime(experiment) === findTime(all) ? omitted : undefined,
  };
  const isChanged = (settings[0] ?? transactionVersion ?? kept.partitions ?? kept.omitted) !== undefined;
  return isChanged && letters.length > 0 ? { experiment, changes: kept } : undefined;
}

class StepSelector {
  readonly #experiment: Experiment;
  readonly #export: Export;
  readonly #traced: readonly TracedStep[];
  readonly #sinceSeq: number;
  readonly #dropped = new Set<TracedClient>();
  readonly #droppedRules = new Set<string>();
  readonly #kept: ExperimentStep[] = [];

  constructor(experiment: Experiment, exported: Export) {
    this.#experiment = experiment;
    this.#export = exported;
    this.#traced = traceClients(experiment.steps);
    this.#sinceSeq = exported.filter?.start?.sinceSeq ?? 0;
    for (const client of new Set(this.#traced.flatMap(({ clients }) => [...clients.values()])))
      if (this.#isPrivate(client)) this.#drop(client);
  }

  select(): Experiment {
    const { selection, filter } = this.#export;
    const isOwn = (step: ExperimentStep) => this.#listTopics(step).some((topic) => this.#isSelected(topic));
    const { steps: all } = this.#experiment;
    // The steps around those of a recipe belong to other runs.
    const { endSeq = Infinity } = filter?.start ?? {};
    const last = all.findLastIndex((step) => step.seq < endSeq || isOwn(step));
    let { transactionVersion } = this.#experiment;
    let isPartial = false;
    for (const [index, traced] of this.#traced.slice(0, last + 1).entries()) {
      const { step } = traced;
      if (step.seq < this.#sinceSeq) {
        if (step.call === 'lab.setTransactionVersion') ({ transactionVersion } = step.input);
        continue;
      }
      const narrowed = this.#narrow(traced, all[index + 1]?.seq ?? Infinity);
      const isLate = step.atMs > (selection.toMs ?? Infinity);
      const isKept = !isLate && this.#isKept(traced, narrowed);
      if (isKept) this.#kept.push(narrowed);
      const isWhole = isKept && narrowed.started.length === step.started.length;
      isPartial ||= !isWhole && (!filter?.start || isOwn(step));
      if (!isKept && !isLate && continueLast(this.#kept, narrowed)) continue;
      // What follows depends on a step that is left out, so it would have other outcomes.
      if (!isKept && hasEffect(narrowed)) {
        isPartial = true;
        break;
      }
    }
    const steps: ExperimentStep[] = [];
    for (const step of traceClients(this.#kept).map((traced) => this.#selectRecords(traced)))
      if (isEmptyEdit(step) && !hasEffect(step)) continueLast(steps, step);
      else steps.push(step);
    const isRelevant = (omission: Omission) =>
      (omission !== 'earlierData' || steps.some(({ origin }) => origin === 'earlier')) &&
      (omission !== 'autoSend' ||
        steps.some(({ outcome }) => outcome.records.some((row) => row.isUncounted)));
    const omissions = new Set(
      this.#experiment.omissions.filter((each) => !filter?.start || isRelevant(each)),
    );
    if (isPartial) omissions.add('unexported');
    const unsentTopics = selectNames(this.#experiment.unsentTopics, this.#export);
    return { ...this.#experiment, transactionVersion, steps, omissions: [...omissions], unsentTopics };
  }

  /** Leaves a step the public settings of its clients, and of their patterns and lists only what the kept steps send. */
  #selectRecords({ step, given }: TracedStep): ExperimentStep {
    const { unsentRecords, finalKeys } = this.#export;
    const select = (letter = ''): RecordSettings => {
      const records = given.get(letter);
      if (records === undefined) return {};
      if (unsentRecords === 'all' || !hasOwnRecords(records) || finalKeys.has(toRecordsKey(records)))
        return records;
      return { template: toSentPattern(records), list: records.sends.size > 0 ? records.list : undefined };
    };
    const narrow = (settings: ProducerSettings, index = 0) =>
      selectSettings(settings, select(step.started[index]));
    switch (step.call) {
      case 'producers.start':
        return { ...step, input: narrow(step.input) };
      case 'producers.configure':
      case 'clients.restore':
        return { ...step, input: { ...step.input, settings: narrow(step.input.settings) } } as ExperimentStep;
      case 'sandbox.load':
        return { ...step, input: { ...step.input, producers: step.input.producers.map(narrow) } };
      case 'producers.setRecords': {
        const { template, list } = select(step.input.process);
        return {
          ...step,
          input: { ...step.input, records: template ? { template } : list && step.input.records },
        };
      }
      default:
        return step;
    }
  }

  #listTopics({ topics, seq }: ExperimentStep): readonly UsedTopic[] {
    return topics.map((topic) => ({ ...topic, seq }));
  }

  #isSelected({ name, createdAtMs, seq }: UsedTopic): boolean {
    const { choice, filter } = this.#export;
    const topic = choice.find(name, createdAtMs > 0 ? { atMs: createdAtMs } : { seq });
    // The topic was never created.
    if (topic === undefined) return filter === null || filter.ownsEvent !== undefined;
    // A step that names a topic after its deletion can also belong to the next one.
    const isAmbiguous = createdAtMs === 0 && (topic.deletedSeq ?? Infinity) <= seq && choice.isShared(name);
    return choice.selected.includes(topic) && !isAmbiguous;
  }

  #isPrivate({ start, topics, records }: TracedClient): boolean {
    const { history, finalKeys } = this.#export;
    // A client of an earlier visit has topics that no step names.
    const restored = start.call === 'clients.restore' ? start.input.settings : undefined;
    const earlier = restored
      ? [...(restored.launchTopics ?? []), ...listSharedTopics(history, restored)]
      : [];
    const all = [...topics, ...earlier.map((topic) => ({ ...topic, seq: 0 }))];
    const hasDeleted = (each: TracedRecords) =>
      hasOwnRecords(each) &&
      (each.sends.size > 0 || finalKeys.has(toRecordsKey(each))) &&
      all.some((topic) => isDeletedSince(history, topic, restored ? 0 : each.seq));
    return (
      start.seq < this.#sinceSeq || !all.every((topic) => this.#isSelected(topic)) || records.some(hasDeleted)
    );
  }

  /** Also drops the clients that shared its records. */
  #drop(client: TracedClient): void {
    if (this.#dropped.has(client)) return;
    this.#dropped.add(client);
    for (const { holders } of client.records) for (const holder of holders) this.#drop(holder);
  }

  #hasClient({ clients }: TracedStep, letter: string): boolean {
    const client = clients.get(letter);
    return client !== undefined && !this.#dropped.has(client);
  }

  #isKept(traced: TracedStep, step: ExperimentStep): boolean {
    const { call, input, topics } = step;
    if (call === 'sandbox.load') return topics.length > 0;
    if (call === 'sandbox.unload') return input.processes.length > 0;
    if (![...listActors(step), ...traced.step.started].every((letter) => this.#hasClient(traced, letter)))
      return false;
    if (topics.length < traced.step.topics.length) return false;
    if (call === 'faults.add' || call === 'faults.remove') return this.#isRuleKept(step);
    // A client that is left out can have created the topic.
    return (
      !/^topics\.(?!create)/.test(call) ||
      topics.every(({ name }) => this.#kept.some((each) => each.topics.some((topic) => topic.name === name)))
    );
  }

  /** A rule that has only met other clients would meet the exported ones instead. */
  #isRuleKept({
    call,
    input,
    seq,
  }: ExperimentStep & { readonly call: `faults.${'add' | 'remove'}` }): boolean {
    const { scope, history } = this.#export;
    if (!scope) return true;
    const key = JSON.stringify(input);
    if (call === 'faults.add') {
      const added = history.events.find((event) => event.seq > seq && event.type === 'fault.added');
      const met = history.events.flatMap(({ type, data }) =>
        type === 'fault.applied' && added?.type === 'fault.added' && data.id === added.data.id
          ? scope.allows(['clientId', data.clientId ?? ''])
          : [],
      );
      this.#droppedRules[met.length > 0 && !met.includes(true) ? 'add' : 'delete'](key);
    }
    return !this.#droppedRules.has(key) && listNames(input.rule.match).every(scope.allows);
  }

  /** Removes what a step has of other clients and topics. It lasts until `endSeq`. */
  #narrow(traced: TracedStep, endSeq: number): ExperimentStep {
    const { history, choice } = this.#export;
    const { step, clients } = traced;
    const has = (letter: string) => this.#hasClient(traced, letter);
    const isOwn = ({ process }: { readonly process: string }) => has(process);
    const topics = step.topics.filter((topic) => this.#isSelected({ ...topic, seq: step.seq }));
    const records = step.outcome.records
      .filter((row) => isOwn(row) && clients.get(row.process)?.topics.some(({ name }) => name === row.topic))
      .map((row) => {
        // A transaction can end, and so repeat a label, after its records were deleted.
        const isDeleted = isDeletedSince(
          history,
          { name: row.topic },
          clients.get(row.process)?.start.seq ?? 0,
        );
        return isDeleted || choice.isNamesake(row.topic, { seq: endSeq }) ? { ...row, labels: [] } : row;
      });
    return {
      ...step,
      input: narrowInput(step, has, (topic) => topics.some(({ name }) => name === topic)),
      topics,
      started: step.started.filter(has),
      autoSends: step.autoSends?.filter(isOwn),
      waiting: step.waiting.filter(isOwn),
      refreshed: step.refreshed?.filter(has),
      // An empty list stands for a command that had not returned.
      busy: step.busy?.length === 0 || step.busy?.some(has) ? step.busy.filter(has) : undefined,
      outcome: {
        records,
        errors: step.outcome.errors.filter(isOwn),
        fenced: step.outcome.fenced.filter(has),
        received: step.outcome.received.filter(({ group, topic }) =>
          [...clients].some(
            ([letter, { settings }]) =>
              has(letter) && settings.consumer?.groupId === group && settings.consumer.topic === topic,
          ),
        ),
      },
    } as ExperimentStep;
  }
}

/** Gives the time of a step that is left out to the last kept one, if it only finished that one's work or had auto-sends. Returns true if so. */
function continueLast(kept: ExperimentStep[], step: ExperimentStep): boolean {
  const last = kept.at(-1);
  const { outcome, autoSends, waiting, outOfSync, busy, refreshed } = step;
  const isFinishing =
    last?.busy !== undefined &&
    outcome.fenced.length === 0 &&
    [...outcome.records, ...outcome.errors].every(({ process }) => last.busy?.includes(process));
  if (last === undefined || (hasEffect(step) && !isFinishing)) return false;
  kept.splice(-1, 1, {
    ...last,
    outcome: addOutcomes(last.outcome, outcome),
    autoSends: continueAutoSends(last.autoSends, autoSends),
    refreshed: mergeRefreshed(last.refreshed, refreshed),
    ...(isFinishing && { waiting, outOfSync, busy }),
  });
  return true;
}

/** Returns true if a step has an outcome that is compared. */
function hasEffect({ outcome: { records, errors, fenced } }: ExperimentStep): boolean {
  return records.some((row) => !row.isUncounted) || errors.length + fenced.length > 0;
}

function isEmptyEdit({ call, input }: ExperimentStep): boolean {
  return call === 'producers.setRecords' && (input.records ?? input.count ?? input.perSecond) === undefined;
}

/** Returns a step's input with only the exported clients and topics. */
function narrowInput(
  { call, input, started }: ExperimentStep,
  hasClient: (letter: string) => boolean,
  hasTopic: (topic: string) => boolean,
): ExperimentStep['input'] {
  if (call === 'sandbox.unload') return { processes: input.processes.filter(hasClient) };
  if (call !== 'sandbox.load') return input;
  return {
    topics: input.topics.filter(({ name }) => hasTopic(name)),
    producers: input.producers.filter((_, index) => hasClient(started[index] ?? '')),
  };
}

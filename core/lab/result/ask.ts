/** Checks a question against its experiment, and has it simulated. */
import { requireNonNull } from '#core/base/assert.ts';
import type { TaskControl } from '#core/base/task.ts';
import { IMPLEMENTED_PRODUCER_KEYS } from '#core/config/client/implemented-keys.ts';
import type { Changes, Experiment } from '#core/lab-api/experiment/experiment.ts';
import {
  applyChanges,
  listClients,
  RESEND_KEY,
  toProperties,
} from '#core/lab-api/experiment/experiment-clients.ts';
import type { AnswerView, ChangeList } from '#core/lab-api/experiment/experiment-contract.ts';
import {
  countPartitions,
  findNamedSteps,
  findPart,
  findStep,
  listTopics,
} from '#core/lab-api/experiment/experiment-parts.ts';
import type { WhatIf } from '#core/lab-api/experiment/what-if.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { LabClientOptions } from '../clients/lab-clients.ts';
import { validateConfig } from '../clients/producers/validate-producer.ts';
import { parseClientSettings } from '../clients/stored-settings.ts';
import type { KillMoment } from './kill-table.ts';
import type { Answer, Simulator } from './rerun.ts';
import { formatResultText, inBoth } from './result-text.ts';
import { readScript, type Script, type ScriptSource } from './script.ts';

/** The parts of `Lab` that answer a question. */
export interface AskingLab extends LabClientOptions {
  readonly simulate: Simulator | undefined;
}

/** The slide of an answer, and what the command line prints besides. */
export interface WhatIfAnswer {
  readonly view: AnswerView;
  readonly verdict: Answer['verdict'] | 'incomplete';
  readonly moments?: readonly KillMoment[];
}

/** Returns the part of an experiment that a question is about. @throws {LabError} BAD_INPUT if it lacks a step that the question names. */
export function readPart({ experiment, readList }: ScriptSource, question: WhatIf): Promise<Script> {
  const part = findNamedSteps(experiment, question) && findPart(experiment, question.topic);
  if (!part) throw labError('BAD_INPUT', labMessage('lab.whatIf.notApplicable'));
  return readScript(part, readList);
}

/** @throws {LabError} BAD_INPUT if the question does not apply. Also throws `TaskCancelledError`. */
export async function answerWhatIf(
  lab: AskingLab,
  source: ScriptSource,
  question: WhatIf,
  control?: TaskControl,
): Promise<WhatIfAnswer> {
  const simulate = requireNonNull(lab.simulate, 'a simulator');
  const script = await readPart(source, question);
  const { kill } = question;
  const changes = kill ? undefined : await checkChanges(lab, script.experiment, question);
  const answer = await (kill
    ? simulate({ ...script, kill }, control)
    : simulate({ ...script, changes, unticked: [] }, control));
  if ('failure' in answer) return { view: answer, verdict: 'incomplete' };
  if ('moments' in answer) {
    const { slide, moments, verdict } = answer;
    return { view: slide, moments, verdict };
  }
  const { summary, text, panels, footnote } = answer.slide;
  // Only a comparison says by itself that time is simulated.
  const note = inBoth((language) =>
    [changes ? [] : formatResultText(language, 'simulated'), footnote?.[language] ?? []].flat().join(' '),
  );
  const scene = { diagram: 'results', atMs: 0, panels, footnote: note } as const;
  return { view: { summary, text, scene }, verdict: answer.verdict };
}

/**
 * Returns the changes that change something, each with the value that it replaces, or undefined if none does.
 * @throws {LabError} BAD_INPUT for a setting that its client rejects, or a step or topic that the experiment lacks.
 */
export async function checkChanges(
  lab: LabClientOptions,
  experiment: Experiment,
  { settings, transactionVersion: value, partitions, omitted: ref }: Changes,
): Promise<ChangeList | undefined> {
  const { steps } = experiment;
  const step = ref && findStep(steps, ref);
  if ((ref && !step) || (partitions && !listTopics(steps).includes(partitions.topic)))
    throw labError('BAD_INPUT', labMessage('lab.whatIf.notApplicable'));
  const switches = steps.flatMap(({ call, input }) => (call === 'lab.setTransactionVersion' ? input : []));
  const was = [experiment, ...switches].find((each) => each.transactionVersion !== value)?.transactionVersion;
  const counted = partitions && { ...partitions, was: countPartitions(experiment, partitions.topic) };
  const changes = {
    settings: await checkSettings(lab, experiment, settings),
    transactionVersion: was === undefined || value === undefined ? null : { was, value },
    ...(counted && counted.was !== counted.count && { partitions: counted }),
    ...(ref && step && { omitted: { ref, step } }),
  };
  const isChanged =
    changes.settings[0] ?? changes.transactionVersion ?? changes.partitions ?? changes.omitted;
  return isChanged && changes;
}

async function checkSettings(lab: LabClientOptions, { steps }: Experiment, all: Changes['settings']) {
  const clients = listClients(steps);
  const changes = [...new Map(all.map((each) => [`${each.process} ${each.key}`, each])).values()];
  const checked: ChangeList['settings'][number][] = [];
  for (const change of changes) {
    const { process, key, value } = change;
    const own = clients.filter((each) => each.process === process);
    const letters = [...new Set(clients.map((each) => each.process))].join(', ');
    if (own.length === 0) throw labError('BAD_INPUT', labMessage('lab.rerun.noClient', { process, letters }));
    for (const { settings } of own) {
      if (!canChange(settings, key))
        throw labError('BAD_INPUT', labMessage('lab.rerun.noSetting', { process, key }));
      const changed = parseClientSettings(applyChanges(settings, process, changes));
      if (changed === undefined || !(key in toProperties(changed) || value === null))
        throw labError('BAD_INPUT', labMessage('lab.rerun.badValue', { process, key }));
      const [reason] = changed.consumer ? [] : (await validateConfig(lab, changed)).errors;
      if (reason !== undefined)
        throw labError('BAD_INPUT', labMessage('lab.rerun.rejected', { process, reason }));
    }
    const configured = steps.flatMap(({ call, input }) =>
      call === 'producers.configure' && input.process === process ? input : [],
    );
    const was = [...own, ...configured]
      .map(({ settings }) => toProperties(settings)[key] ?? null)
      .find((each) => each !== value);
    if (was !== undefined) checked.push({ ...change, was });
  }
  return checked;
}

function canChange({ consumer }: ProducerSettings, key: string): boolean {
  if (consumer === undefined)
    return (
      key === RESEND_KEY ||
      (IMPLEMENTED_PRODUCER_KEYS.has(key) && !/^(bootstrap\.servers|client\.id)$/.test(key))
    );
  return [
    'group.id',
    'isolation.level',
    ...(consumer.role === 'processor' ? ['transactional.id'] : []),
  ].includes(key);
}

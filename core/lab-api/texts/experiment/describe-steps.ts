/** The steps of an experiment in words, for the window and the command line. All of it is plain text, and may contain the user's. */
import { joinFirst } from '#core/base/join-first.ts';
import type { Message } from '#core/base/message.ts';
import type { ExperimentStep, MissingReason, Omission } from '../../experiment/experiment.ts';
import { findStepList, listActors } from '../../experiment/experiment-clients.ts';
import type { PlayedStep } from '../../experiment/experiment-contract.ts';
import type { StepInput } from '../../experiment/step-inputs.ts';
import type { ScenarioLanguage } from '../../views/scenario-text.ts';
import { contrastOutcomes, nameRecords } from './describe-outcomes.ts';
import { formatText, type TextParams } from './experiment-text.ts';

/**
 * Returns what a step does, such as "A sends ORD-1001 and ORD-1002".
 * @param isShifted Whether the steps before it have changed. A send takes its client's next records, so they are then only counted.
 */
export function describeStep(step: ExperimentStep, language: ScenarioLanguage, isShifted = false): string {
  const actors = [...new Set(listActors(step))];
  const clients = {
    process: joinFirst(actors, 4),
    hasClient: actors.length > 0,
    started: joinFirst(step.started, 4),
  };
  const fields = Object.entries(step.input ?? { nodeId: 'all' }).filter(
    ([, value]) => typeof value === 'string' || typeof value === 'number',
  );
  return formatText(language, step.call, {
    ...Object.fromEntries(fields),
    ...clients,
    ...deriveParams(step, clients, language, isShifted),
  });
}

/** Returns the parameters of a step's text that are no fields of its input. */
function deriveParams(
  step: ExperimentStep,
  clients: TextParams,
  language: ScenarioLanguage,
  isShifted: boolean,
): TextParams {
  switch (step.call) {
    case 'lab.setTransactionVersion':
      return { version: `TV${step.input.transactionVersion}` };
    case 'producers.send': {
      // Only the outcome names the records, so those that no broker stored during the step stay unnamed.
      const [row, ...others] = step.outcome.records.filter(({ process }) => process === step.input.process);
      const isNamed =
        row !== undefined &&
        others.length === 0 &&
        row.count > 0 &&
        !row.isUncounted &&
        !step.hasEarlierRecords;
      return isNamed
        ? { count: row.count, records: nameRecords(isShifted ? { ...row, labels: [] } : row, language) }
        : { count: 0 };
    }
    case 'producers.setRecords':
      return { count: findStepList(step)?.count ?? 0 };
    case 'consumers.start':
      return { role: step.input.output ? 'processor' : 'consumer' };
    case 'sandbox.load': {
      const topics = step.input.topics.map(({ name }) => name);
      return { topics: joinFirst(topics, 2), topicCount: topics.length, count: step.started.length };
    }
    case 'faults.add':
    case 'faults.remove':
      return { fault: describeFault(step.input.rule, clients, language) };
    case 'faults.release':
    case 'faults.timeOut': {
      const { api, phase, index } = step.input.message;
      return { message: nameMessage(api, phase, language), isLater: index > 0 };
    }
    default:
      return {};
  }
}

function nameMessage(api: string, phase: string, language: ScenarioLanguage): string {
  return api === 'Produce' && phase === 'response' ? 'ACK' : formatText(language, 'message', { api, phase });
}

function describeFault(
  { match, action, when }: StepInput<'faults.add'>['rule'],
  clients: TextParams,
  language: ScenarioLanguage,
): string {
  const phase =
    action.kind === 'loseResponse' ? 'response' : ('phase' in action && action.phase) || 'request';
  return formatText(language, 'fault', {
    ...clients,
    kind: action.kind,
    error: action.kind === 'error' ? action.error : '',
    when: when?.kind ?? 'once',
    n: when?.kind === 'nth' ? when.n : 0,
    message: nameMessage(match.api ?? 'any', phase, language),
    fromBroker: match.fromBroker === true,
  });
}

/**
 * Returns what a step did in its recording and this time, or why it was skipped. It is empty if the outcomes are the same.
 * @param translate Translates the lab's reason for skipping it. Those translations belong to the window.
 */
export function describePlayed(
  { step, outcome, status, reason }: PlayedStep,
  language: ScenarioLanguage,
  translate = ({ text }: Message) => text,
): string {
  if (status === 'same') return '';
  const sentences = [
    status === 'differs'
      ? contrastOutcomes(step.outcome, outcome, language)
      : formatText(language, `played.${status}`),
    reason ? translate(reason) : '',
  ];
  return sentences.filter(Boolean).join(' ');
}

/** Returns a sentence about something that running an experiment again does not repeat. */
export function describeOmission(omission: Omission, language: ScenarioLanguage): string {
  return formatText(language, `omission.${omission}`);
}

/** Returns why a source cannot be run again. */
export function describeMissing(reason: MissingReason, language: ScenarioLanguage): string {
  return formatText(language, `missing.${reason}`);
}

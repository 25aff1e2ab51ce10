/** Builds fault injection rules from the editor’s fields, and formats active rules for display. */

import type { InputOf } from '#core/lab-api/contract.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import type { FaultChoicesView, FaultsView } from '#core/lab-api/views/fault-views.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { formatClientName } from '../../drawings/system/client-labels.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';

type Rule = InputOf<'faults.add'>;
type Fault = FaultsView['rules'][number];

/** The one-click faults. Each applies once to one client. */
export const PRESETS = [
  { kind: 'loseResponse', api: 'Produce' },
  { kind: 'loseRequest', api: 'Produce' },
] as const;

/** Returns the one-click fault that a rule is equivalent to, if any. */
export function findPreset(fault: Fault): (typeof PRESETS)[number] | undefined {
  const { match, action } = fault.rule;
  return isOneClick(fault)
    ? PRESETS.find(({ kind, api }) => kind === action.kind && api === match.api)
    : undefined;
}

/** Returns whether a rule holds one client's next offset commit, inside or outside a transaction. */
export function holdsOffsetCommit(fault: Fault): boolean {
  const { match, action } = fault.rule;
  return (
    isOneClick(fault) &&
    action.kind === 'hold' &&
    (match.api === 'OffsetCommit' || match.api === 'TxnOffsetCommit')
  );
}

function isOneClick({ rule: { match, action, when }, phase }: Fault): boolean {
  const isForOneClient = match.clientId !== undefined && (match.topic ?? match.transactionalId) === undefined;
  const holdsResponse = action.kind === 'hold' && phase === 'response';
  return isForOneClient && !holdsResponse && (when?.kind ?? 'once') === 'once';
}

/** Returns whether a rule is `HOLD_REPLICATION`. */
export function holdsReplication({ rule: { match } }: Fault): boolean {
  return match.fromBroker === true && match.api === HOLD_REPLICATION.match.api;
}

/** Describes an active rule in one line. One of the lab's `processes` is named as on its card, which does not show its client.id. */
export function describeFault(fault: Fault, processes: readonly ProcessView[], t: Translate): string {
  const { match, action, when = { kind: 'once' } } = fault.rule;
  const own = processes.find(({ clientId }) => clientId === match.clientId);
  const process = fault.rule.process ?? own?.id;
  const client =
    process && match.clientId ? `${match.clientId} (${toProcessLabel(process)})` : match.clientId;
  if (holdsReplication(fault)) return t('fault.pending.replication');
  const preset = holdsOffsetCommit(fault) ? 'offsetCommit' : findPreset(fault)?.kind;
  if (preset !== undefined)
    return t(`fault.pending.${preset}`, { client: own ? formatClientName(own, t) : (client ?? '') });
  const conditions = Object.entries({
    'client.id': client,
    topic: match.topic,
    'transactional.id': match.transactionalId,
  });
  return [
    t('fault.summary', { ...action, phase: fault.phase }),
    match.api ?? t('fault.anyApi'),
    ...conditions.flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`)),
    t('fault.trigger', { ...when, count: fault.appliedCount }),
  ].join(' · ');
}

/** The value of the editor's API field that matches every API. */
export const ANY_API = '*';

/** Returns the editor's initial values. Empty conditions match everything. */
export function createFaultForm(clientId: string, api: string) {
  return {
    api,
    clientId,
    topic: '',
    transactionalId: '',
    action: 'delay' as Rule['action']['kind'],
    phase: 'request' as Fault['phase'],
    delayMs: '2000',
    error: 'NOT_LEADER_OR_FOLLOWER' as ErrorName,
    when: 'once' as NonNullable<Rule['when']>['kind'],
    n: '2',
    probability: '0.5',
    seed: '1',
  };
}

/** The editor's values. */
export type FaultForm = ReturnType<typeof createFaultForm>;

/** The numeric fields of the editor. */
export type NumberField = keyof FaultChoicesView['ranges'];

/** Returns the numeric fields that the chosen action and trigger use and whose values are out of range. */
export function listInvalidFields(form: FaultForm, { ranges }: FaultChoicesView): readonly NumberField[] {
  const { action, when } = toFaultRule(form);
  return (Object.keys(ranges) as NumberField[]).filter((field) => {
    const { min, max } = ranges[field];
    const value = Number.parseFloat(form[field]);
    const isValid = value >= min && value <= max && (field === 'probability' || Number.isInteger(value));
    return field in { ...action, ...when } && !isValid;
  });
}

/** Converts the editor's values to a rule. */
export function toFaultRule(form: FaultForm): Rule {
  const match = {
    api: form.api === ANY_API ? undefined : form.api,
    clientId: form.clientId || undefined,
    topic: form.topic.trim() || undefined,
    transactionalId: form.transactionalId || undefined,
  };
  return { match, action: toAction(form), when: toTrigger(form) };
}

function toAction({ action: kind, phase, delayMs, error }: FaultForm): Rule['action'] {
  if (kind === 'loseRequest' || kind === 'loseResponse') return { kind };
  if (kind === 'delay') return { kind, phase, delayMs: Number(delayMs) };
  return kind === 'error' ? { kind, phase, error } : { kind, phase };
}

function toTrigger({ when: kind, n, probability, seed }: FaultForm): Rule['when'] {
  if (kind === 'nth') return { kind, n: Number(n) };
  return kind === 'probability' ? { kind, probability: Number(probability), seed: Number(seed) } : { kind };
}

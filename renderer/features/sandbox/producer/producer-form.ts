import { TOPIC_NAME } from '#core/base/topic-partition.ts';
import { type Guarantee, getAcks } from '#core/lab-api/guarantee.ts';
import { RESERVED_KEYS } from '#core/lab-api/reserved-keys.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { MessageKey } from '../../../i18n/en.ts';
import { parseInteger, parsePairs } from '../parse-fields.ts';

/** The delivery guarantees, from weakest to strongest, with the properties that select them. */
export const GUARANTEES = {
  atMostOnce: { acks: '0', 'enable.idempotence': 'false' },
  atLeastOnce: { acks: 'all', 'enable.idempotence': 'false' },
  idempotent: { acks: 'all', 'enable.idempotence': 'true' },
  transactional: { acks: 'all', 'enable.idempotence': 'true' },
} as const satisfies Record<Guarantee, ProducerSettings['config']>;

/** The properties that have their own control. */
const CONTROLLED_KEYS = [
  'acks',
  'enable.idempotence',
  'partitioner.class',
  'compression.type',
  'batch.size',
  'linger.ms',
  'request.timeout.ms',
] as const;
const TRANSACTION_TIMEOUT_MAX_MS = 900_000;
const NAME_LENGTH_MAX = 200;
const TRANSACTIONAL_ID_LENGTH_MAX = 32_767;

/** The fields of the producer dialog, as typed. */
export interface ProducerForm {
  name: string;
  topic: string;
  isTransactional: boolean;
  transactionalId: string;
  transactionTimeout: string;
  resendsUnconfirmed: boolean;
  /** An empty value leaves the property unset. */
  config: Record<(typeof CONTROLLED_KEYS)[number], string>;
  /** Further properties, one per line. A line overrides the control of its property. */
  extraProperties: string;
}

type Problem = { readonly key: MessageKey; readonly params?: { readonly [name: string]: string | number } };

/** Returns the form for a producer's settings. `unusedTransactionalId` is used if the user enables transactions. */
export function toForm(settings: ProducerSettings, unusedTransactionalId: string): ProducerForm {
  const { config } = settings;
  const controlled = Object.fromEntries(CONTROLLED_KEYS.map((key) => [key, config[key] ?? '']));
  return {
    name: settings.name,
    topic: settings.topic,
    isTransactional: settings.transactionalId !== null,
    transactionalId: settings.transactionalId ?? unusedTransactionalId,
    transactionTimeout: String(settings.transactionTimeoutMs),
    resendsUnconfirmed: settings.resendsUnconfirmed === true,
    config: { ...(controlled as ProducerForm['config']), acks: getAcks(settings) },
    extraProperties: Object.entries(config)
      .filter(([key]) => !Object.hasOwn(controlled, key) && !RESERVED_KEYS.includes(key))
      .map((pair) => pair.join('='))
      .join('\n'),
  };
}

/** Returns the properties in effect, from the controls and the lines, spelled as the controls' options are. */
export function readConfig(form: ProducerForm): ProducerForm['config'] {
  const config = { ...form.config, ...Object.fromEntries(parsePairs(form.extraProperties, '\n').pairs) };
  return {
    ...config,
    acks: config.acks === '-1' ? 'all' : config.acks,
    'enable.idempotence': config['enable.idempotence'].toLowerCase(),
  };
}

/** Sets controls, and removes the lines that would override them. */
export function setProperties(form: ProducerForm, properties: Partial<ProducerForm['config']>): void {
  Object.assign(form.config, properties);
  form.extraProperties = form.extraProperties
    .split('\n')
    .filter((line) => !parsePairs(line, '\n').pairs.some(([key]) => Object.hasOwn(properties, key)))
    .join('\n');
}

/** Returns `base` with the form's values. The result is only meaningful if `findProblems` returns none. */
export function toSettings(form: ProducerForm, base: ProducerSettings): ProducerSettings {
  const pairs = Object.entries(readConfig(form)).filter(
    ([key, value]) => value !== '' || !Object.hasOwn(form.config, key),
  );
  return {
    ...base,
    name: form.name.trim(),
    ...(form.name.trim() !== base.name && { hasOwnName: true }),
    topic: form.topic,
    transactionalId: form.isTransactional ? form.transactionalId.trim() : null,
    transactionTimeoutMs: form.isTransactional ? Number(form.transactionTimeout) : base.transactionTimeoutMs,
    resendsUnconfirmed: form.resendsUnconfirmed || undefined,
    config: Object.fromEntries(pairs),
  };
}

/** Returns the malformed fields and the conflicts between controls. The lab validates the remaining configuration. */
export function findProblems(form: ProducerForm): readonly Problem[] {
  const { isTransactional } = form;
  const { acks, 'enable.idempotence': idempotence } = readConfig(form);
  // Otherwise a conflict disables idempotence without an error, as in Java.
  const needsIdempotence = idempotence === 'true' || (isTransactional && idempotence === '');
  const { pairs, invalidItemNumber } = parsePairs(form.extraProperties, '\n');
  const hasLength = (text: string, max: number): boolean => text.trim() !== '' && text.length <= max;
  const timeoutMs = parseInteger(form.transactionTimeout, 1, TRANSACTION_TIMEOUT_MAX_MS);
  const reserved = pairs.find(([key]) => RESERVED_KEYS.includes(key));
  const problems: (Problem | false)[] = [
    !hasLength(form.name, NAME_LENGTH_MAX) && {
      key: 'producer.problem.name',
      params: { max: NAME_LENGTH_MAX },
    },
    !TOPIC_NAME.test(form.topic) && { key: 'producer.problem.topic' },
    needsIdempotence && ['0', '1'].includes(acks) && { key: 'producer.conflict.acks', params: { acks } },
    isTransactional && idempotence === 'false' && { key: 'producer.conflict.idempotence' },
    isTransactional &&
      !hasLength(form.transactionalId, TRANSACTIONAL_ID_LENGTH_MAX) && {
        key: 'producer.problem.id',
        params: { max: TRANSACTIONAL_ID_LENGTH_MAX },
      },
    isTransactional &&
      timeoutMs === null && { key: 'producer.problem.timeout', params: { max: TRANSACTION_TIMEOUT_MAX_MS } },
    invalidItemNumber !== null && { key: 'producer.problem.line', params: { line: invalidItemNumber } },
    reserved !== undefined && { key: 'producer.problem.reserved', params: { name: reserved[0] } },
  ];
  return problems.filter((problem) => problem !== false);
}

import type { ProducerValidationView } from '#core/lab-api/views/config-views.ts';
import type { LabFailure, ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { type LabSession, toLabFailure } from '../../app/connection/lab-session.svelte.ts';
import type { MessageKey } from '../../i18n/en.ts';

/** A validation message for one field. */
type FieldProblem = {
  readonly key: MessageKey;
  readonly params?: { readonly [name: string]: string | number };
};

/** The values of `compression.type`. */
export const COMPRESSION_TYPES = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;

/** Properties that the lab sets itself, so that a line with one of them would not take effect. */
const RESERVED_KEYS = ['bootstrap.servers', 'client.id', 'transactional.id', 'transaction.timeout.ms'];

const TRANSACTION_TIMEOUT_MAX_MS = 900_000;
const RECORDS_MAX = 1000;
const RATE_MAX = 100;
const TOPIC_NAME = /^[a-zA-Z0-9._-]{1,249}$/;
const NAME_MAX = 200;
const TRANSACTIONAL_ID_MAX = 32_767;

function parseWholeNumber(text: string): number | null {
  return /^\d+$/.test(text.trim()) ? Number(text) : null;
}

/** Parses `key=value` lines. `badLine` is the number of the first malformed line, from 1. */
function parseProperties(text: string): {
  readonly config: { readonly [key: string]: string };
  readonly badLine: number | null;
} {
  const config: { [key: string]: string } = {};
  const lines = text.split('\n');
  for (const [i, line] of lines.entries()) {
    if (line.trim() === '' || line.trim().startsWith('#')) continue;
    const [, key, value] = /^\s*([\w.-]+)\s*=\s*(.*?)\s*$/.exec(line) ?? [];
    if (key === undefined || value === undefined) return { config, badLine: i + 1 };
    config[key] = value;
  }
  return { config, badLine: null };
}

/** The state of the Add producer form. It checks the format of its fields; the lab validates the resulting configuration. */
export class ProducerForm {
  name = $state('');
  transactionalId = $state('');
  topic = $state('orders');
  records = $state('3');
  rate = $state('0');
  timeout = $state('60000');
  idempotence: 'default' | 'true' | 'false' = $state('default');
  acks: 'default' | 'all' | '1' | '0' = $state('default');
  compression: (typeof COMPRESSION_TYPES)[number] = $state('none');
  more = $state('');
  #validated: (ProducerValidationView & { settings: ProducerSettings; failure?: LabFailure }) | null =
    $state.raw(null);

  constructor(name: string, transactionalId: string, topic: string) {
    this.name = name;
    this.transactionalId = transactionalId;
    this.topic = topic;
  }

  readonly #properties = $derived(parseProperties(this.more));

  readonly #config = $derived({
    ...(this.idempotence === 'default' ? {} : { 'enable.idempotence': this.idempotence }),
    ...(this.acks === 'default' ? {} : { acks: this.acks }),
    ...(this.compression === 'none' ? {} : { 'compression.type': this.compression }),
    ...this.#properties.config,
  });

  /** The format errors, in field order. */
  readonly problems: readonly FieldProblem[] = $derived.by(() => {
    const problems: FieldProblem[] = [];
    const rate = Number(this.rate);
    const records = parseWholeNumber(this.records);
    const timeoutMs = parseWholeNumber(this.timeout);
    if (this.name.trim() === '') problems.push({ key: 'producer.problem.name' });
    if (this.name.trim().length > NAME_MAX) {
      problems.push({ key: 'producer.problem.nameLong', params: { max: NAME_MAX } });
    }
    if (this.transactionalId.trim().length > TRANSACTIONAL_ID_MAX) {
      problems.push({ key: 'producer.problem.idLong', params: { max: TRANSACTIONAL_ID_MAX } });
    }
    if (!TOPIC_NAME.test(this.topic)) problems.push({ key: 'producer.problem.topic' });
    if (records === null || records < 1 || records > RECORDS_MAX) {
      problems.push({ key: 'producer.problem.records' });
    }
    if (this.rate.trim() === '' || !(rate >= 0 && rate <= RATE_MAX)) {
      problems.push({ key: 'producer.problem.rate' });
    }
    if (timeoutMs === null || timeoutMs < 1) problems.push({ key: 'producer.problem.timeout' });
    else if (timeoutMs > TRANSACTION_TIMEOUT_MAX_MS && this.#isTransactional) {
      problems.push({ key: 'producer.problem.timeoutMax', params: { max: TRANSACTION_TIMEOUT_MAX_MS } });
    }
    const { badLine } = this.#properties;
    if (badLine !== null) problems.push({ key: 'producer.problem.line', params: { line: badLine } });
    for (const name of RESERVED_KEYS.filter((key) => key in this.#config)) {
      problems.push({ key: 'producer.problem.reserved', params: { name } });
    }
    return problems;
  });

  readonly settings: ProducerSettings = $derived({
    name: this.name.trim(),
    transactionalId: this.#isTransactional ? this.transactionalId.trim() : null,
    topic: this.topic,
    recordsPerTransaction: parseWholeNumber(this.records) ?? 1,
    transactionsPerSecond: Number(this.rate),
    // A non-transactional producer ignores the timeout, but the lab still rejects values above the maximum.
    transactionTimeoutMs: Math.min(parseWholeNumber(this.timeout) ?? 1, TRANSACTION_TIMEOUT_MAX_MS),
    config: this.#config,
  });

  /** The lab's validation of the current settings; null while it is pending or a field is malformed. */
  readonly validation = $derived(
    this.problems.length === 0 && this.#validated?.settings === this.settings ? this.#validated : null,
  );

  readonly canStart: boolean = $derived(
    this.validation?.errors.length === 0 && this.validation.failure === undefined,
  );

  /** Validates the current settings in the lab. A response for settings that have since changed is ignored. */
  async validate(session: LabSession): Promise<void> {
    const { settings, problems } = this;
    if (problems.length > 0) return;
    const result = await session
      .call('producers.validate', settings)
      .catch((error: unknown) => ({ errors: [], notes: [], failure: toLabFailure(error) }));
    if (settings === this.settings) this.#validated = { ...result, settings };
  }

  get #isTransactional(): boolean {
    return this.transactionalId.trim() !== '';
  }
}

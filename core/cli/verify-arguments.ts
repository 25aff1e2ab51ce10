/** Validates the options of `fencepost verify`. */
import { readFileSync, statSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';
import * as v from 'valibot';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Guarantee } from '#core/lab-api/views/verify-views.ts';
import { tryParseJson } from '#core/snapshot/archive/text-entry.ts';
import type { VerifyOptions } from '#core/verify/verify-application.ts';
import {
  LAST_STEP,
  RECORD_TEMPLATE,
  WORKLOAD,
  WORKLOAD_LIMITS,
  type Workload,
} from '#core/verify/workload.ts';
import { parsePortOption, UsageError } from './command.ts';

/** The records must fit into a log snapshot's `scenario.json`. */
const RECORDS_KIB_MAX = 512;
/** A trial mostly waits, so memory limits the default as much as the cores do. */
const DEFAULT_JOBS = { perCore: 4, bytesEach: 768 * 2 ** 20, max: 16 };

/** Options of `fencepost verify`. */
export interface VerifyArguments
  extends Readonly<
      Record<
        'key' | 'value' | 'budget' | 'shard' | 'seed' | 'port' | 'brokers' | 'transactionVersion',
        string
      >
    >,
    Readonly<
      Partial<Record<'input' | 'count' | 'records' | 'check' | 'jobs' | 'replay' | 'out' | 'junit', string>>
    > {
  readonly output?: readonly string[];
  readonly guarantee: Guarantee;
  readonly keepTrials: boolean;
  readonly json: boolean;
}

/** @throws {UsageError} */
export function parseSearchOptions(args: VerifyArguments): Omit<VerifyOptions, 'workload' | 'outDirectory'> {
  const [, index = 0, count = 0] = /^(\d{1,4})\/(\d{1,4})$/.exec(args.shard)?.map(Number) ?? [];
  if (index < 1 || index > count)
    throw new UsageError(`--shard ${args.shard}: expected I/N with I from 1 to N, such as 2/4`);
  const { perCore, bytesEach, max } = DEFAULT_JOBS;
  const memoryBytes = Math.min(totalmem(), process.constrainedMemory() || totalmem());
  const jobs = Math.min(perCore * availableParallelism(), Math.ceil(memoryBytes / bytesEach), max);
  return {
    budgetMs: 1000 * parseInteger('--budget', args.budget, 1, 86_400),
    jobs: parseInteger('--jobs', args.jobs ?? String(jobs), 1, 64),
    seed: parseInteger('--seed', args.seed, 0, 2 ** 31 - 1),
    shard: { index, count },
    port: parsePortOption('--port', args.port),
    checkCommand: args.check,
    keepsTrials: args.keepTrials,
  };
}

/** @throws {UsageError} */
export function parseWorkload(args: VerifyArguments): Workload {
  if (args.input === undefined || args.output === undefined)
    throw new UsageError('name the topics with --input and --output, or repeat a trial with --replay');
  const input = parseTopic('--input', args.input);
  const outputs = args.output.map((text) => parseTopic('--output', text));
  if (
    new Set([input, ...outputs].map(({ name }) => name.toLowerCase().replaceAll('.', '_'))).size <=
    outputs.length
  )
    throw new UsageError('--input and each --output must name different topics');
  if (outputs.length > WORKLOAD_LIMITS.outputs)
    throw new UsageError(`--output can be given at most ${WORKLOAD_LIMITS.outputs} times`);
  const templates =
    args.records === undefined ? [{ key: args.key, value: args.value }] : readTemplates(args.records);
  const count = templates.length >= LAST_STEP ? templates.length : Math.max(6, 4 * input.partitions);
  return v.parse(WORKLOAD, {
    input,
    outputs,
    templates,
    guarantee: args.guarantee,
    count: parseInteger('--count', args.count ?? String(count), LAST_STEP, WORKLOAD_LIMITS.records),
    brokerCount: Number(args.brokers),
    transactionVersion: Number(args.transactionVersion),
  });
}

/** Runs a file operation for an option, such as `--out results`. @throws {UsageError} If it fails. */
export function accessFile<T>(option: string, operation: () => T): T {
  try {
    return operation();
  } catch (error) {
    throw isDiskError(error) ? new UsageError(`${option}: ${describeDiskError(error).text}`) : error;
  }
}

function parseTopic(option: string, text: string): Workload['input'] {
  const [name, partitions = '1', ...rest] = text.split(':');
  const topic = { name, partitions: Number(partitions) };
  if (rest.length === 0 && v.is(WORKLOAD.entries.input, topic)) return topic;
  throw new UsageError(
    `${option} ${text}: expected a topic name and 1 to ${WORKLOAD_LIMITS.partitions} partitions, such as orders:3`,
  );
}

function readTemplates(path: string): Workload['templates'] {
  const option = `--records ${path}`;
  const stat = accessFile(option, () => statSync(path));
  if (!stat.isFile() || stat.size > RECORDS_KIB_MAX * 1024)
    throw new UsageError(`${option}: expected a file of at most ${RECORDS_KIB_MAX} KiB`);
  const templates = accessFile(option, () => readFileSync(path, 'utf8'))
    .split('\n')
    .flatMap((line, index) => {
      if (line.trim() === '') return [];
      const parsed = v.safeParse(RECORD_TEMPLATE, tryParseJson(Buffer.from(line.trim())));
      if (parsed.success) return parsed.output;
      throw new UsageError(
        `${option}, line ${index + 1}: expected a record such as {"key":"text","value":{"base64":"AAE="}}`,
      );
    });
  if (templates.length > 0 && templates.length <= WORKLOAD_LIMITS.records) return templates;
  throw new UsageError(`${option}: expected 1 to ${WORKLOAD_LIMITS.records} records`);
}

function parseInteger(option: string, text: string, min: number, max: number): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new UsageError(`${option} ${text}: expected a whole number from ${min} to ${max}`);
}

/** Validates the options of `fencepost verify`. */

import { totalmem } from 'node:os';
import * as v from 'valibot';
import { parseAddress } from '#core/client/network/cluster.ts';
import type { Guarantee, SearchFault } from '#core/lab-api/views/verify-views.ts';
import type { ReportLanguage } from '#core/verify/format-report.ts';
import type { UserCommands } from '#core/verify/trial/user-commands.ts';
import type { VerifyOptions } from '#core/verify/verify-application.ts';
import {
  listTemplates,
  RECORDS_MIN,
  TOPIC,
  WORKLOAD,
  WORKLOAD_LIMITS,
  type Workload,
} from '#core/verify/workload.ts';
import { parseInteger, parsePortOption, UsageError } from './command.ts';
import { readRecordsFile } from './user-file.ts';

/** The records must fit into a log snapshot's `scenario.json`. */
const RECORDS_KIB_MAX = 512;
/** A trial mostly waits, and the search watches the load, so only memory limits the default. */
const DEFAULT_JOBS = { bytesEach: 768 * 2 ** 20, max: 32 };

/** Options of `fencepost verify`. */
export interface VerifyArguments
  extends UserCommands,
    Readonly<
      Record<
        'key' | 'value' | 'settle' | 'shard' | 'seed' | 'port' | 'brokers' | 'transactionVersion',
        string
      >
    >,
    Readonly<
      Partial<
        Record<'count' | 'records' | 'budget' | 'jobs' | 'replay' | 'out' | 'junit' | 'database', string>
      >
    >,
    Readonly<Partial<Record<'input' | 'output' | 'deadLetter', readonly string[]>>> {
  readonly skip?: readonly SearchFault[];
  readonly guarantee: Guarantee;
  readonly language: ReportLanguage;
  readonly allowRestart: boolean;
  readonly failFast: boolean;
  readonly keepTrials: boolean;
  readonly verbose: boolean;
  readonly json: boolean;
}

/** @throws {UsageError} */
export function parseSearchOptions(args: VerifyArguments): Omit<VerifyOptions, 'workload' | 'outDirectory'> {
  const { send, read, reset, check, budget } = args;
  const [, index = 0, count = 0] = /^(\d{1,4})\/(\d{1,4})$/.exec(args.shard)?.map(Number) ?? [];
  if (index < 1 || index > count)
    throw new UsageError(`--shard ${args.shard}: expected I/N with I from 1 to N, such as 2/4`);
  const commands = { send, read, reset, check };
  for (const [option, command] of Object.entries(commands))
    if (command?.trim() === '') throw new UsageError(`--${option}: expected a command`);
  if (send !== undefined && !/\{(id|uuid)\}/.test(send))
    throw new UsageError(
      '--send: the command must contain {id} or {uuid}, which identifies each input in the output',
    );
  const memoryBytes = Math.min(totalmem(), process.constrainedMemory() || totalmem());
  const jobs = Math.min(Math.ceil(memoryBytes / DEFAULT_JOBS.bytesEach), DEFAULT_JOBS.max);
  return {
    commands,
    database: args.database === undefined ? undefined : parseDatabase(args.database),
    skipped: args.skip ?? [],
    budgetMs: budget === undefined ? undefined : 1000 * parseInteger('--budget', budget, 1, 86_400),
    settleMs: 1000 * parseInteger('--settle', args.settle, 1, 3_600),
    jobs: parseInteger('--jobs', args.jobs ?? String(jobs), 1, 64),
    seed: parseInteger('--seed', args.seed, 0, 2 ** 31 - 1),
    shard: { index, count },
    port: parsePortOption('--port', args.port),
    allowsRestart: args.allowRestart,
    failsFast: args.failFast,
    keepsTrials: args.keepTrials,
    language: args.language,
  };
}

/** @throws {UsageError} */
export function parseWorkload(args: VerifyArguments): Workload {
  if (args.input === undefined && args.send === undefined)
    throw new UsageError('name the input with --input or --send, or repeat a trial with --replay');
  if (args.output === undefined && args.read === undefined)
    throw new UsageError('name the output with --output, or with --read if it is outside Kafka');
  const inputs = parseTopics('--input', args.input);
  const partitions = Math.max(1, ...inputs.map((input) => input.partitions));
  const outputs = parseTopics('--output', args.output);
  // A dead letter usually keeps the number of its partition.
  const deadLetters = parseTopics('--dead-letter', args.deadLetter, partitions);
  const names = [...inputs, ...outputs, ...deadLetters].map(({ name }) =>
    name.toLowerCase().replaceAll('.', '_'),
  );
  if (new Set(names).size < names.length)
    throw new UsageError('each --input, --output and --dead-letter must name a different topic');
  const templates =
    args.records === undefined
      ? [{ key: args.key, value: args.value, headers: {} }]
      : readTemplates(args.records, inputs);
  const templateCount = Math.max(0, ...inputs.map(({ name }) => listTemplates({ templates }, name).length));
  const countMax = Math.floor(WORKLOAD_LIMITS.records / Math.max(inputs.length, 1));
  const count = Math.min(
    templateCount >= RECORDS_MIN ? templateCount : Math.max(6, 4 * partitions),
    countMax,
  );
  return v.parse(WORKLOAD, {
    inputs,
    outputs,
    deadLetters,
    templates,
    guarantee: args.guarantee,
    count: parseInteger('--count', args.count ?? String(count), RECORDS_MIN, countMax),
    brokerCount: Number(args.brokers),
    transactionVersion: Number(args.transactionVersion),
  });
}

/** The error does not repeat the value, because a connection URL can contain a password. */
function parseDatabase(text: string): VerifyOptions['database'] {
  const address = /[\s/@]/.test(text) ? undefined : parseAddress(text);
  if (address?.port) return address;
  throw new UsageError('--database: expected HOST:PORT, such as localhost:5432');
}

function parseTopics(
  option: string,
  texts: readonly string[] = [],
  defaultPartitions = 1,
): Workload['inputs'] {
  if (texts.length > WORKLOAD_LIMITS.topics)
    throw new UsageError(`${option} can be given at most ${WORKLOAD_LIMITS.topics} times`);
  return texts.map((text) => parseTopic(option, text, defaultPartitions));
}

function parseTopic(option: string, text: string, defaultPartitions: number): Workload['inputs'][number] {
  const [name, partitions = String(defaultPartitions), ...rest] = text.split(':');
  const topic = { name, partitions: Number(partitions) };
  if (rest.length === 0 && v.is(TOPIC, topic)) return topic;
  throw new UsageError(
    `${option} ${text}: expected a topic name and 1 to ${WORKLOAD_LIMITS.partitions} partitions, such as orders:3`,
  );
}

function readTemplates(path: string, inputs: Workload['inputs']): Workload['templates'] {
  const option = `--records ${path}`;
  const { records } = readRecordsFile(path, RECORDS_KIB_MAX * 1024, { form: 'jsonRecords' });
  if (records.length > WORKLOAD_LIMITS.records)
    throw new UsageError(`${option}: expected 1 to ${WORKLOAD_LIMITS.records} records`);
  const templates = records.map(({ partition, headers, ...record }, index) => {
    const byName = Object.fromEntries(headers.map(({ key, value }) => [key, value]));
    if (partition !== undefined)
      throw new UsageError(`${option}: record ${index + 1} has a partition, which the search must choose`);
    if (Object.keys(byName).length < headers.length)
      throw new UsageError(`${option}: record ${index + 1} has two headers with one name`);
    return { ...record, headers: byName };
  });
  const unknown = templates.find(
    ({ topic }) => topic !== undefined && !inputs.some(({ name }) => name === topic),
  );
  if (unknown) throw new UsageError(`${option}: the topic "${unknown.topic}" is not an --input`);
  const unfed = inputs.find(({ name }) => listTemplates({ templates }, name).length === 0);
  if (unfed) throw new UsageError(`${option}: no record is for --input ${unfed.name}`);
  return templates;
}

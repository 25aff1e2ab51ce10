/**
 * Runs Apache Kafka's CLI tools against both Apache Kafka and Fencepost, and compares exit codes and output. Prints
 * each difference and a summary table. Exits with 1 on an unexpected difference.
 *
 *   node test/compat/apache-tools.ts [--area NAME] [--only PATTERN] [--port 19260]
 *     [--broker 'node dist/cli.cjs']
 *
 * The areas (topics, groups, group-settings, transactions) are independent, but
 * steps within one are not, so `--only` filters just the report.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { filterAllowedDifferences } from './apache-tools/allowed-differences.ts';
import { GROUP_SETTING_STEPS } from './apache-tools/group-setting-steps.ts';
import { GROUP_STEPS } from './apache-tools/group-steps.ts';
import { toComparableLines } from './apache-tools/normalise.ts';
import type { Step } from './apache-tools/step.ts';
import { ToolRunner } from './apache-tools/tool-runner.ts';
import { TOPIC_STEPS } from './apache-tools/topic-steps.ts';
import { TRANSACTION_STEPS } from './apache-tools/transaction-steps.ts';
import type { Cluster } from './support/clusters.ts';
import { startBroker, startKafka } from './support/clusters.ts';

const { values: args } = parseArgs({
  options: {
    area: { type: 'string', default: '' },
    only: { type: 'string', default: '' },
    port: { type: 'string', default: '19260' },
    broker: { type: 'string', default: 'node dist/cli.cjs' },
    verbose: { type: 'boolean', default: false },
  },
});

const AREAS: { readonly [area: string]: readonly Step[] } = {
  topics: TOPIC_STEPS,
  groups: GROUP_STEPS,
  'group-settings': GROUP_SETTING_STEPS,
  transactions: TRANSACTION_STEPS,
};
const STEPS = args.area === '' ? Object.values(AREAS).flat() : (AREAS[args.area] ?? []);

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** A step's normalised output on each broker. */
interface Comparison {
  readonly kafka: readonly string[];
  readonly here: readonly string[];
}

/** Returns the multiset difference of `lines` and `others`. */
function subtractLines(lines: readonly string[], others: readonly string[]): string[] {
  const left = [...others];
  return lines.filter((line) => {
    const at = left.indexOf(line);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}

function diffOutputs({ isSubset }: Step, kafka: readonly string[], here: readonly string[]): string[] {
  if (kafka.includes('exit -1') || here.includes('exit -1')) return ['    timed out'];
  if (isSubset) return here.filter((line) => !kafka.includes(line)).map((line) => `    here  ${line}`);
  const [onlyKafka, onlyHere] = [subtractLines(kafka, here), subtractLines(here, kafka)];
  if (onlyKafka.length + onlyHere.length === 0 && kafka.join('\n') !== here.join('\n')) {
    return ['    kafka in this order:', ...kafka, '    here in this order:', ...here];
  }
  return [...onlyKafka.map((line) => `    kafka ${line}`), ...onlyHere.map((line) => `    here  ${line}`)];
}

class StepComparer {
  readonly #runner: ToolRunner;
  readonly #scratch = mkdtempSync(join(tmpdir(), 'compat-files-'));
  #files = 0;

  constructor(runner: ToolRunner) {
    this.#runner = runner;
  }

  /**
   * Expands the placeholders `{broker}`, `{broker-after}`, `{brief}` (a client config with short timeouts) and
   * `{file:CONTENT}`.
   */
  #expandArgument(word: string, bootstrap: string): string[] {
    if (word === '{broker}') return [bootstrap];
    if (word === '{broker-after}') return ['--bootstrap-server', bootstrap];
    if (word === '{brief}')
      return this.#expandArgument('{file:default.api.timeout.ms=3000\nrequest.timeout.ms=2000}', bootstrap);
    const content = /^\{file:(.*)\}$/s.exec(word)?.[1];
    if (content === undefined) return [word];
    const file = join(this.#scratch, `${this.#files++}`);
    writeFileSync(file, content);
    return [file];
  }

  async #perform(step: Step, cluster: Cluster): Promise<string[]> {
    if (step.act !== undefined) {
      await step.act(cluster);
      return [];
    }
    const isLater = step.args.includes('{broker-after}');
    const [tool = '', ...words] = isLater ? step.args.toSpliced(1, 2) : step.args;
    const toolArgs = words.flatMap((word) => this.#expandArgument(word, cluster.bootstrap));
    const outcome = await this.#runner.run(tool, toolArgs, step.input);
    return toComparableLines(outcome, cluster.bootstrap, (text) =>
      step.transform(text.replaceAll(this.#scratch, '<dir>').replace(/<dir>\/\d+/g, '<file>')),
    );
  }

  async compare(step: Step, clusters: readonly [Cluster, Cluster]): Promise<Comparison> {
    return { kafka: await this.#perform(step, clusters[0]), here: await this.#perform(step, clusters[1]) };
  }

  close(): void {
    this.#runner.close();
    rmSync(this.#scratch, { recursive: true });
  }
}

interface Tally {
  steps: number;
  same: number;
  allowed: number;
}

async function compareAll(comparer: StepComparer, clusters: readonly [Cluster, Cluster]): Promise<number> {
  const table = new Map<string, Tally>();
  for (const step of STEPS) {
    const { kafka, here } = await comparer.compare(step, clusters);
    const tool = step.line.split(' ')[0] ?? '';
    const tally = table.get(tool) ?? { steps: 0, same: 0, allowed: 0 };
    table.set(tool, tally);
    tally.steps++;
    const shown = diffOutputs(step, kafka, here);
    const { left, reasons } = filterAllowedDifferences(step.line, shown);
    if (shown.length === 0) tally.same++;
    else if (left.length === 0) tally.allowed++;
    if (!step.line.includes(args.only)) continue;
    if (reasons.length > 0) print(`allowed  ${step.line}: ${reasons.join('; ')}`);
    if (left.length > 0) print(`DIFFERS  ${step.line}\n${left.join('\n')}`);
    if (args.verbose) print(`== ${step.line}\n${kafka.join('\n')}`);
  }
  print('\ntool                 steps  same  allowed  different');
  let different = 0;
  for (const [tool, { steps, same, allowed }] of table) {
    different += steps - same - allowed;
    const numbers = [steps, same, allowed, steps - same - allowed].map((n) => String(n).padStart(7)).join('');
    print(`${tool.padEnd(20)}${numbers}`);
  }
  return different;
}

/** Partition verification is off so that a step can create a hanging transaction. */
const SETTINGS = ['log.roll.hours=100', 'transaction.partition.verification.enable=false'];

async function run(): Promise<number> {
  const port = Number(args.port);
  const kafka = await startKafka(port, SETTINGS);
  const clusters: Cluster[] = [kafka];
  try {
    const here = await startBroker(args.broker.split(' '), port + 2, SETTINGS);
    clusters.push(here);
    const comparer = new StepComparer(await ToolRunner.start());
    try {
      return await compareAll(comparer, [kafka, here]);
    } finally {
      comparer.close();
    }
  } finally {
    for (const cluster of clusters) await cluster.stop();
  }
}

process.exitCode = (await run()) === 0 ? 0 : 1;

/** `fencepost demo`: runs the fencing demo on a temporary broker or a remote cluster, and prints its narration and the producers' output. */

import { IntlMessageFormat } from 'intl-messageformat';
import type { Lab } from '#core/lab/lab.ts';
import { DEMO_TEXT } from '#core/lab-api/demo-text.ts';
import { chooseAction, type DemoView, toTextParams } from '#core/lab-api/views/demo-views.ts';
import { CommandError, EXIT_FAILED, EXIT_OK, printLine } from './command.ts';
import { type ClusterArguments, loadClusterSettings, selectsCluster } from './source-options.ts';
import { withTemporaryLab } from './temporary-lab.ts';

/** Bounds a run whose producers keep exiting. An undisturbed run takes at most six actions. */
const ACTIONS_MAX = 12;

/** Options of `fencepost demo`. */
export interface DemoArguments extends ClusterArguments {
  /** Defaults to 2. On a remote cluster it is only checked. */
  readonly transactionVersion?: '1' | '2';
  /** Kill the producer instead of pausing it. */
  readonly kill: boolean;
  readonly json: boolean;
}

/** Runs the demo. Returns exit status 0 if it reached the end of the chosen path, otherwise 1. */
export function runDemo(args: DemoArguments): Promise<number> {
  return withTemporaryLab(
    async ({ lab, stop }, signal) => {
      signal.addEventListener('abort', () => void stop().then(() => process.exit(EXIT_FAILED)));
      return play(selectsCluster(args) ? await connect(lab, args) : lab, args);
    },
    args.transactionVersion === '1' ? 1 : 2,
  );
}

/** Returns a writable lab on the selected cluster. Stopping the local lab deletes the demo's topic there. */
async function connect({ remote, platform }: Lab, args: DemoArguments): Promise<Lab> {
  const lab = await remote.connect(await loadClusterSettings(platform.disk, args));
  const version = String(lab.cluster.metadata.transactionVersion());
  if ((args.transactionVersion ?? version) !== version)
    throw new CommandError(
      `the cluster has transaction.version ${version}. Omit --transaction-version, or change it with kafka-features.sh.`,
    );
  await remote.setWritable(true);
  return lab;
}

async function play(lab: Lab, { kill, json }: DemoArguments): Promise<number> {
  const transactionVersion = lab.cluster.metadata.transactionVersion();
  const path = kill ? 'kill' : 'pause';
  const printed = new Map<string, number>();
  const facts = {};
  let step = 0;
  let view = await lab.demo.describe();
  const report = (title: string, narration: readonly string[], ok = true): void => {
    const output = takeOutput(lab, printed);
    step++;
    if (json) printLine(JSON.stringify({ step, ok, situation: view.situation, output, facts }));
    else printLine([`\n${step} ${title}`, ...output.map((line) => `  ${line}`), ...narration].join('\n  '));
  };
  if (!json)
    printLine(
      `Fencing demo (${path}), transaction.version ${transactionVersion}, broker ${lab.cluster.bootstrap}`,
    );
  for (
    let action = chooseAction(view, path);
    action && step < ACTIONS_MAX;
    action = chooseAction(view, path)
  ) {
    view = await lab.demo.act(action);
    if (lab.isStopped) return EXIT_FAILED;
    Object.assign(facts, collectJsonFields(lab, view));
    report(formatText(DEMO_TEXT[`demo.action.${action.kind}`], action), formatNarration(view));
  }
  const ok = view.situation === (kill ? 'recovered' : 'rejected');
  const offsets = lab.delivery(view.values.topic, 0, 'read_committed')?.offsets;
  const delivered = offsets?.join(' ');
  Object.assign(facts, { deliveredCount: offsets?.length, delivered });
  report(
    'Result',
    [`Offsets of ${view.values.partition} received by read_committed: ${delivered ?? 'unknown'}.`],
    ok,
  );
  if (!ok)
    throw new CommandError(
      `the run did not reach the end of the ${path} path. See the steps above, and run it again.`,
    );
  if (!json)
    printLine(
      `\nRun it ${kill ? 'without --kill to see a paused' : 'with --kill to see a killed'} producer.`,
    );
  return EXIT_OK;
}

function formatNarration({ situation, sentences, values }: DemoView): readonly string[] {
  const templates = [
    DEMO_TEXT[`demo.headline.${situation}`],
    ...sentences.map((id) => DEMO_TEXT[`demo.sentence.${id}`]),
  ];
  return templates.map((template) => formatText(template, toTextParams(values)));
}

/** Returns the lines that the processes have printed since the last step, as `A 4711  acked demo-orders-0 @5..6`. */
function takeOutput(lab: Lab, printed: Map<string, number>): readonly string[] {
  return lab.processes
    .all()
    .flatMap((process) => {
      const from = printed.get(process.id) ?? 0;
      printed.set(process.id, process.output.length);
      return process.output
        .slice(from)
        .map(({ atMs, text }) => ({ atMs, line: `${process.label} (OS process ${process.osPid})  ${text}` }));
    })
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ line }) => line);
}

function formatText(message: string, params: { readonly [name: string]: number | string }): string {
  return String(new IntlMessageFormat(message, 'en-US').format(params));
}

/** Returns the fields that a step adds to `facts` in the output of `demo --json`. Their names are a stable interface. */
function collectJsonFields(
  lab: Lab,
  { situation, values, processes, pendingKeys, steps }: DemoView,
): { readonly [name: string]: number | string | null | undefined } {
  const { osPid, epoch, producerId, partition, openFirst, openLast, lso, commitOffset, abortOffset } = values;
  const a = lab.processes.all().find(({ id }) => id === processes.A);
  const abort = {
    initRefusals: values.initRetries,
    abortOffset,
    fenceEpoch: values.abortEpoch,
    lsoAfterAbort: lso,
  };
  switch (situation) {
    case 'open':
      return {
        osPidA: osPid,
        producerId,
        commitOffset,
        partition,
        openFirst,
        openLast,
        openEpoch: epoch,
        lso,
      };
    case 'paused':
      return { processState: a?.pausedOsState ?? '?' };
    case 'takenOver':
      return { ...abort, osPidB: osPid, twinEpoch: epoch };
    case 'restarted':
      return { ...abort, restartOsPid: osPid, restartEpoch: epoch };
    case 'committed':
      return {
        twinFirst: values.commitFirst,
        twinLast: values.commitLast,
        twinCommitOffset: commitOffset,
        finalEpoch: values.coordinatorEpoch,
      };
    case 'recovered':
      return { restartCommitOffset: commitOffset, finalEpoch: values.coordinatorEpoch };
    case 'zombie': {
      const checkpoint = lab.demo.findCheckpoint(steps.findIndex((step) => step.situation === 'paused'));
      const paused = checkpoint?.processes.find(({ id }) => id === processes.A);
      return { frozenMs: paused && lab.clock.nowMs() - paused.sinceMs, nextKeys: pendingKeys.join(' ') };
    }
    case 'rejected':
      return {
        produceCode: values.rejectedCode,
        produceError: values.rejectedError,
        refusedRecords: lab.rejectedWrites.list(values.topic, 0).at(-1)?.recordCount,
        endTxnCode: values.endTxnCode,
        endTxnError: values.endTxnError,
      };
    default:
      return {};
  }
}

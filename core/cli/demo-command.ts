/** `fencepost demo`: runs the fencing demo on a temporary broker or a remote cluster, and prints its narration and the producers' output. */

import { IntlMessageFormat } from 'intl-messageformat';
import { formatRecordName } from '#core/format/record-content.ts';
import { listOutput } from '#core/history/handlers/processes.ts';
import { PRESENT, type Seq } from '#core/history/timeline.ts';
import { requireSnapshots } from '#core/lab/calls/snapshot-calls.ts';
import type { Lab } from '#core/lab/lab.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { DEMO_TEXT } from '#core/lab-api/texts/demo-text.ts';
import { listReceived } from '#core/lab-api/views/delivery-views.ts';
import { chooseAction, type DemoView, toTextParams } from '#core/lab-api/views/demo-views.ts';
import { FULL_SELECTION } from '#core/lab-api/views/snapshot-views.ts';
import { CommandError, EXIT_FAILED, EXIT_OK, printError, printLine } from './command.ts';
import { checkRunOutput, formatExportedFile, type RunOutput } from './export-with-lab.ts';
import { type ClusterArguments, loadClusterSettings, selectsCluster } from './source-options.ts';
import { withTemporaryLab } from './temporary-lab.ts';

/** Limits the demo's actions, so that it ends even if its producers keep exiting. A normal run takes at most seven. */
const ACTIONS_MAX = 12;

/** Options of `fencepost demo`. */
export interface DemoArguments extends ClusterArguments {
  /** Defaults to 2. On a remote cluster, the demo fails if this differs from the cluster's version. */
  readonly transactionVersion?: '1' | '2';
  /** Kill the producer instead of pausing it. */
  readonly kill: boolean;
  /** Repeat the run with a transactional ID for each producer. */
  readonly withoutFencing?: boolean;
  /** The `.fence` or `.html` file in which to save the run. */
  readonly out?: string | undefined;
  /** Replace an existing output file. */
  readonly force: boolean;
  readonly json: boolean;
}

/** Runs the demo. Returns exit status 0 if it reached its last step, otherwise 1. */
export function runDemo(args: DemoArguments): Promise<number> {
  const output = args.out === undefined ? undefined : checkRunOutput(args.out, args.force);
  return withTemporaryLab(
    async ({ lab, stop }, signal) => {
      signal.addEventListener('abort', () => void stop().then(() => process.exit(EXIT_FAILED)));
      try {
        const demoLab = selectsCluster(args) ? await connect(lab, args) : lab;
        const status = await runSteps(demoLab, args);
        if (output !== undefined && status === EXIT_OK) await saveRun(demoLab, output, args);
        return status;
      } finally {
        await stop();
        const kept = lab.remote.keptTopic;
        if (kept !== null)
          printError('demo', `the topic ${kept.topic} was kept, because another client wrote to it`);
      }
    },
    args.transactionVersion === '1' ? 1 : 2,
  );
}

async function saveRun(lab: Lab, { out, ...file }: RunOutput, args: DemoArguments): Promise<void> {
  // A remote cluster's other topics are not part of the run.
  const topics = selectsCluster(args) ? (lab.demo.currentRun?.topics ?? []) : [];
  const exported = await requireSnapshots(lab).export(
    { ...FULL_SELECTION, topics },
    { ...file, scenario: null, story: { subject: 'demo' } },
  );
  if (!args.json) printLine(`\n${formatExportedFile(out, exported)}`);
}

/**
 * Returns a lab that may write to the selected cluster. Stopping the local lab deletes the demo's topic from that
 * cluster.
 */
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

async function runSteps(lab: Lab, { kill, withoutFencing, json }: DemoArguments): Promise<number> {
  const transactionVersion = lab.cluster.metadata.transactionVersion();
  const path = kill ? 'kill' : 'pause';
  let printedSeq = 0;
  const jsonFields = {};
  let step = 0;
  let view = await lab.demo.describe();
  const printStep = (title: string, narration: readonly string[], ok = true): void => {
    const output = listNewOutput(lab, printedSeq);
    printedSeq = lab.bus.seq;
    step++;
    if (json) printLine(JSON.stringify({ step, ok, situation: view.situation, output, facts: jsonFields }));
    else printLine([`\n${step} ${title}`, ...output.map((line) => `  ${line}`), ...narration].join('\n  '));
  };
  if (!json)
    printLine(
      `Fencing demo (${path}), transaction.version ${transactionVersion}, broker ${lab.cluster.bootstrap}\n${DEMO_TEXT['demo.sentence.intro']}`,
    );
  const chooseNext = () =>
    chooseAction(view, path) ?? view.actions.find(({ kind }) => withoutFencing && kind === 'compare');
  for (let action = chooseNext(); action && step < ACTIONS_MAX; action = chooseNext()) {
    view = await lab.demo.act(action);
    if (lab.isStopped) return EXIT_FAILED;
    Object.assign(jsonFields, collectJsonFields(lab, view));
    printStep(formatText(DEMO_TEXT[`demo.action.${action.kind}`], action), formatNarration(view));
  }
  const ok = view.situation === (withoutFencing ? 'compared' : kill ? 'recovered' : 'rejected');
  const delivery = lab.history.deliveries.find({ topic: view.values.topic, partition: 0 }, 'read_committed');
  const offsets = delivery?.received.list(0, 0, PRESENT);
  const delivered = offsets?.join(' ');
  const [fencedKeys, unfencedKeys] = await listReceivedKeys(lab);
  Object.assign(
    jsonFields,
    { deliveredCount: offsets?.length, delivered },
    view.unfencedTopic && { fencedKeys, unfencedKeys },
  );
  printStep(
    'Result',
    view.unfencedTopic
      ? [
          `With the same transactional.id, read_committed received: ${fencedKeys}.`,
          `With different transactional.ids: ${unfencedKeys}.`,
        ]
      : [
          `Orders received by read_committed: ${fencedKeys}.`,
          `Offsets of ${view.values.partition} received by read_committed: ${delivered ?? 'unknown'}.`,
        ],
    ok,
  );
  if (!ok)
    throw new CommandError('the demo did not reach its last step. See the steps above, and run it again.');
  if (!json && !withoutFencing)
    printLine(
      kill
        ? '\nRun it without --kill to see a paused producer.'
        : '\nRun it with --kill to see a killed producer, or with --without-fencing to see what fencing prevents.',
    );
  return EXIT_OK;
}

/** Returns the keys that read_committed received from each of the run's topics. */
function listReceivedKeys({ cluster, lanes, demo }: Lab): Promise<string[]> {
  return Promise.all(
    (demo.currentRun?.topics ?? []).map(async (topic) => {
      const [log] = cluster.metadata.partitions(topic);
      const received = log && listReceived(await lanes.read(log, log.highWatermark));
      return received?.records.map(formatRecordName).join(' ') ?? 'unknown';
    }),
  );
}

function formatNarration({ situation, sentences, values }: DemoView): readonly string[] {
  const templates = [
    DEMO_TEXT[`demo.headline.${situation}`],
    ...sentences.map((id) => DEMO_TEXT[`demo.sentence.${id}`]),
  ];
  return templates.map((template) => formatText(template, toTextParams(values)));
}

/** Returns the lines that the processes have printed after a position, as `A (OS process 4711)  acked demo-orders-0 @3..4`. */
function listNewOutput({ history }: Lab, afterSeq: Seq): readonly string[] {
  return history.processes
    .list()
    .flatMap((process) =>
      listOutput(process, PRESENT)
        .filter(({ seq }) => seq > afterSeq)
        .map(({ seq, text }) => ({
          seq,
          line: `${toProcessLabel(process.id)} (OS process ${process.osPid})  ${text}`,
        })),
    )
    .sort((a, b) => a.seq - b.seq)
    .map(({ line }) => line);
}

function formatText(message: string, params: { readonly [name: string]: number | string }): string {
  return String(new IntlMessageFormat(message, 'en-US').format(params));
}

/** Returns the fields that a step adds to `facts` in the output of `demo --json`. Scripts depend on the field names. */
function collectJsonFields(
  lab: Lab,
  { situation, values, processIds, pendingKeys, steps }: DemoView,
): { readonly [name: string]: number | string | null | undefined } {
  const { osPid, epoch, producerId, partition, openFirst, openLast, lso, commitOffset, abortOffset } = values;
  const processA = lab.processes.all().find(({ id }) => id === processIds.A);
  const abortFields = {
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
      return { processState: processA?.pausedOsState ?? '?' };
    case 'takenOver':
      return { ...abortFields, osPidB: osPid, twinEpoch: epoch };
    case 'restarted':
      return { ...abortFields, restartOsPid: osPid, restartEpoch: epoch };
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
      const step = steps.find((each) => each.situation === 'paused');
      const paused = step && lab.history.processes.find(processIds.A ?? '', step.seq);
      return { frozenMs: paused && lab.clock.nowMs() - paused.sinceMs, nextKeys: pendingKeys.join(' ') };
    }
    case 'rejected':
      return {
        produceCode: values.rejectedCode,
        produceError: values.rejectedError,
        refusedRecords: lab.history.rejections.list({ topic: values.topic, partition: 0 }).at(-1)
          ?.recordCount,
        endTxnCode: values.endTxnCode,
        endTxnError: values.endTxnError,
      };
    default:
      return {};
  }
}

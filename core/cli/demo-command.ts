/** `fencepost demo`: runs the fencing demo on a temporary broker and prints its narration and the producers' output. */

import { IntlMessageFormat } from 'intl-messageformat';
import { formatStartFailure } from '#core/host/start-failure.ts';
import { type RunningLab, startLab } from '#core/host/start-lab.ts';
import type { Lab } from '#core/lab/lab.ts';
import { DEMO_TEXT } from '#core/lab-api/demo-text.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { chooseAction, type DemoPath, type DemoView, toTextParams } from '#core/lab-api/views/demo-views.ts';
import { collectJsonFields } from './demo-json-fields.ts';

/** Bounds a run whose producers keep exiting. An undisturbed run takes at most six actions. */
const ACTIONS_MAX = 12;

/** Options of `fencepost demo`. */
export interface DemoArguments {
  readonly transactionVersion: 1 | 2;
  readonly path: DemoPath;
  readonly json: boolean;
}

/** Runs the demo. Returns exit status 0 if it reached the end of the chosen path, otherwise 1. */
export async function runDemo(args: DemoArguments): Promise<number> {
  let running: RunningLab;
  try {
    running = await startLab({ port: 0, transactionVersion: args.transactionVersion });
  } catch (error) {
    process.stderr.write(`demo: ${formatStartFailure(error, { port: 0 })}\n`);
    return 1;
  }
  const stop = (): void => {
    void running.stop().then(() => process.exit(1));
  };
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, stop);
  try {
    return await play(running.lab, args);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    process.stderr.write(`demo: ${error.message} ${error.failure.hint ?? ''}\n`);
    return 1;
  } finally {
    await running.stop();
  }
}

async function play(lab: Lab, { transactionVersion, path, json }: DemoArguments): Promise<number> {
  const printed = new Map<string, number>();
  const facts = {};
  let step = 0;
  let view = await lab.demo.describe();
  const report = (title: string, narration: readonly string[], ok = true): void => {
    const output = takeOutput(lab, printed);
    step++;
    if (json) print(JSON.stringify({ step, ok, situation: view.situation, output, facts }));
    else print([`\n${step} ${title}`, ...output.map((line) => `  ${line}`), ...narration].join('\n  '));
  };
  if (!json)
    print(
      `Fencing demo (${path}), transaction.version ${transactionVersion}, broker ${lab.cluster.bootstrap}`,
    );
  for (
    let action = chooseAction(view, path);
    action && step < ACTIONS_MAX;
    action = chooseAction(view, path)
  ) {
    view = await lab.demo.act(action);
    if (lab.isStopped) return 1;
    Object.assign(facts, collectJsonFields(lab, view));
    report(formatText(DEMO_TEXT[`demo.action.${action.kind}`], action), formatNarration(view));
  }
  const ok = view.situation === (path === 'kill' ? 'recovered' : 'rejected');
  const offsets = lab.delivery(view.values.topic, 0, 'read_committed')?.offsets;
  const delivered = offsets?.join(' ');
  Object.assign(facts, { deliveredCount: offsets?.length, delivered });
  report(
    'Result',
    [`Offsets of ${view.values.partition} received by read_committed: ${delivered ?? 'unknown'}.`],
    ok,
  );
  if (!ok)
    process.stderr.write(
      `demo: the run did not reach the end of the ${path} path. See the steps above, and run it again.\n`,
    );
  else if (!json)
    print(
      `\nRun it ${path === 'kill' ? 'without --kill to see a paused' : 'with --kill to see a killed'} producer.`,
    );
  return ok ? 0 : 1;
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

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

function formatText(message: string, params: { readonly [name: string]: number | string }): string {
  return String(new IntlMessageFormat(message, 'en-US').format(params));
}

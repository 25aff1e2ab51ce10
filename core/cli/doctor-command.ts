/** `fencepost doctor SOURCE`: diagnoses a log directory, a log snapshot or a cluster without changing it. */

import { describeDiskError } from '#core/base/disk-error.ts';
import { Task, type TaskControl } from '#core/base/task.ts';
import { createUserTextDecoder } from '#core/base/user-text.ts';
import type { ConnectionSettings } from '#core/client/security/connection-settings.ts';
import { explainError } from '#core/doctor/errors/explain-error.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { toRelativePath } from '#core/inspect/read/nested-log-directory.ts';
import { InlineScanWorker } from '#core/inspect/scan/scan-worker.ts';
import { LogSourceRegistry } from '#core/lab/backends/files/log-source-registry.ts';
import { RemoteCluster } from '#core/lab/backends/remote/remote-cluster.ts';
import type { DiagnosisOptions } from '#core/lab/diagnosis/collect-evidence.ts';
import { diagnose } from '#core/lab/diagnosis/diagnose.ts';
import { toLogSource } from '#core/lab/recording/cluster-source.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import {
  type DiagnosisView,
  ERROR_TEXT_MAX,
  type ErrorExplanationView,
} from '#core/lab-api/views/diagnosis-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import {
  CommandError,
  EXIT_INTERRUPTED,
  EXIT_OK,
  printLine,
  runInterruptibly,
  UsageError,
} from './command.ts';
import {
  formatDiagnosisJson,
  formatDiagnosisText,
  formatExplanationText,
  toExplanationJson,
} from './format-diagnosis.ts';
import { ReadProgress } from './progress-line.ts';
import { resolveSource, type SourceArguments, selectsCluster } from './source-options.ts';
import { withLogDirectory } from './with-log-directory.ts';

const platform = createNodePlatform();
const { disk, clock } = platform;

type Control = TaskControl & Pick<DiagnosisOptions, 'errorText'>;

/** The options of `doctor`. */
export interface DoctorArguments extends SourceArguments {
  readonly json: boolean;
  /** The error to explain, or `-` for standard input. */
  readonly error?: string | undefined;
}

/** Prints the diagnosis. The exit status is 0 whenever it ran, regardless of the findings. */
export async function runDoctor(path: string | undefined, args: DoctorArguments): Promise<number> {
  if (path !== undefined && args.data !== undefined)
    throw new UsageError('specify either a path or --data, not both');
  const data = path ?? args.data;
  if (data === '') throw new UsageError('the path is empty; specify a log directory or a .fence file');
  const errorText = args.error === '-' ? await readStandardInput() : args.error;
  if (errorText !== undefined) {
    const explanation = explainError(errorText);
    if (explanation === null) throw new UsageError(diagnosisMessage('diagnosis.unknownError').text);
    if (data === undefined && !selectsCluster(args)) {
      printLine(
        args.json
          ? JSON.stringify({ explanation: toExplanationJson(explanation) })
          : await formatWithLessons(explanation),
      );
      return EXIT_OK;
    }
  }
  const source = await resolveSource(disk, { ...args, data });
  const progress = new ReadProgress('doctor', { stream: process.stderr, nowMs: () => clock.monotonicMs() });
  const diagnosis = await runInterruptibly(async (signal) => {
    const control = { signal, onProgress: progress.show, errorText };
    try {
      if (source.kind === 'remote') return await diagnoseCluster(source.settings, control);
      return await diagnosePath(source.path, control);
    } catch (error) {
      throw signal.aborted ? new CommandError('interrupted', EXIT_INTERRUPTED) : error;
    } finally {
      progress.clear();
    }
  });
  if (args.json) printLine(formatDiagnosisJson(diagnosis));
  else if (diagnosis.explanation) printLine(await formatWithLessons(diagnosis.explanation));
  else printLine(formatDiagnosisText(diagnosis));
  return EXIT_OK;
}

/** Formats an explanation. For an error that Doctor cannot explain, it adds the lessons that name it. */
async function formatWithLessons(explanation: ErrorExplanationView): Promise<string> {
  const formatted = formatExplanationText(explanation);
  if (explanation.clientError !== 'unexplained') return formatted;
  const { LESSONS } = await import('#core/course/lessons/all-lessons.ts');
  const lessons = LESSONS.filter(({ text }) =>
    JSON.stringify(text.en)
      .split(/\W/)
      .some((word) => explanation.names.includes(word)),
  );
  return [formatted, ...lessons.map(({ text }) => `  Lesson in the window's course: ${text.en.title}`)].join(
    '\n',
  );
}

/** Reads standard input, keeping only the end that is examined. */
async function readStandardInput(): Promise<string> {
  const decode = createUserTextDecoder('standard input');
  let text = '';
  try {
    for await (const chunk of process.stdin) text = (text + decode(chunk, false)).slice(-ERROR_TEXT_MAX);
    return text + decode(new Uint8Array(), true);
  } catch (error) {
    throw new UsageError(`standard input: ${describeDiskError(error as Error).text}`);
  }
}

async function diagnoseCluster(settings: ConnectionSettings, control: Control): Promise<DiagnosisView> {
  const cluster = await RemoteCluster.connect({ platform, settings, signal: control.signal });
  return diagnose({ ...control, source: toLogSource(cluster), cluster, clock }).finally(() =>
    cluster.close(),
  );
}

async function diagnoseDirectory(
  path: string,
  options: Control & Pick<DiagnosisOptions, 'toCommandPath'>,
): Promise<DiagnosisView> {
  const scanWorker = new InlineScanWorker(platform);
  const registry = new LogSourceRegistry({ disk, clock, scanWorker, bus: new EventBus(clock) });
  try {
    const source = await registry.open(path);
    const isTooLarge = source.view().check.state === 'too-large';
    return await diagnose({ ...options, source, clock, scanWorker: isTooLarge ? undefined : scanWorker });
  } finally {
    await registry.closeAll();
  }
}

function diagnosePath(path: string, control: Control): Promise<DiagnosisView> {
  return withLogDirectory(disk, path, new Task({ ...control, clock }), (directory, root) => {
    if (root === undefined) return diagnoseDirectory(directory, control);
    // The directory is temporary, so suggested commands use paths relative to the root of the log snapshot or archive.
    const toCommandPath = (file: string) => toRelativePath(root, file);
    return diagnoseDirectory(directory, { ...control, toCommandPath });
  });
}

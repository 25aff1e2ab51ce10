/** `fencepost lab`: runs the lab and serves its UI to a browser. */
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { getRendererDirectory } from '#core/host/entries.ts';
import { type LoopbackHost, openLoopbackHost } from '#core/host/loopback-host.ts';
import { parsePort } from '#core/host/parse-port.ts';
import { serveWindow } from '#core/host/serve-window.ts';
import { formatStartFailure } from '#core/host/start-failure.ts';
import type { LogRecoveryEvent, RunningLab } from '#core/host/start-lab.ts';
import { getChosenDataDirectory, startUserLab } from '#core/host/user-lab.ts';
import type { Lab } from '#core/lab/lab.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { ProgressLine } from './progress-line.ts';
import { formatRecoveryProgress } from './startup-reporter.ts';

export interface LabArguments {
  readonly port?: string | undefined;
  readonly uiPort: string;
  readonly data?: string | undefined;
  readonly open: boolean;
  readonly json: boolean;
  /** Log snapshots, directories or files to open read-only at startup. */
  readonly paths: readonly string[];
}

const SNAPSHOT_EXTENSION = /\.fence$/i;

/** Runs a lab until a termination signal arrives. Returns the exit status. */
export async function runLab(args: LabArguments): Promise<number> {
  const port = args.port === undefined ? undefined : parsePort(args.port);
  const uiPort = parsePort(args.uiPort);
  if (Number.isNaN(port) || uiPort === undefined || Number.isNaN(uiPort)) {
    return reportError('a port is a number from 0 (any free one) to 65535', 2);
  }
  const directory = getRendererDirectory();
  if (!existsSync(join(directory, 'index.html'))) {
    return reportError(`the UI is not built (${directory} has no index.html); run npm run build`, 1);
  }
  const chosenData = getChosenDataDirectory(args.data);
  let running: RunningLab;
  const progress = new ProgressLine(process.stderr);
  try {
    const onRecovering = (recovering: LogRecoveryEvent): void =>
      progress.show(formatRecoveryProgress(recovering));
    running = await startUserLab({ port, data: chosenData, onRecovering }).finally(() => progress.clear());
  } catch (error) {
    return reportError(formatStartFailure(error, { port, data: chosenData }), 1);
  }
  let host: LoopbackHost;
  try {
    await openPaths(running.lab, args.paths);
  } catch (error) {
    await running.stop();
    return reportError(formatOpenError(error), 1);
  }
  try {
    host = await openLoopbackHost({
      port: uiPort,
      directory,
      onWindow: (transport) => serveWindow(running, transport),
    });
  } catch (error) {
    await running.stop();
    return reportError(formatStartFailure(error, { port: args.uiPort }), 1);
  }
  for (const warning of running.lab.cluster.files?.warnings() ?? [])
    process.stderr.write(`lab: warning: ${escapeUnprintable(warning)}\n`);
  // Installs the signal handlers first: a script may send a signal as soon as it has read the address.
  const exitStatus = waitForTermination();
  warnIfTemporary(running.lab);
  const { bootstrap } = running.lab.cluster;
  const data = running.lab.directory;
  process.stdout.write(
    args.json
      ? `${JSON.stringify({ open: host.address, bootstrap, data })}\n`
      : `open ${host.address}\nbroker ${bootstrap}, data ${data}\n`,
  );
  if (args.open) openBrowser(host.address);
  const status = await exitStatus;
  await host.close();
  await running.stop();
  return status;
}

/**
 * Opens the paths in order, relative to the working directory. The UI initially shows the first one.
 * @throws {LabError} If a path cannot be opened.
 */
async function openPaths(lab: Lab, paths: readonly string[]): Promise<void> {
  for (const path of paths.map((source) => resolve(source))) {
    const source = await openPath(lab, path);
    lab.launchTarget ??= source;
  }
}

async function openPath({ opened, snapshots: evidence }: Lab, path: string): Promise<Lab['launchTarget']> {
  if (!SNAPSHOT_EXTENSION.test(path)) return { kind: 'opened', id: (await opened.open(path)).id };
  const view = await evidence?.open({ path, upload: null });
  return view === undefined ? null : { kind: 'archive', id: view.archiveId };
}

function warnIfTemporary({ dataFallback }: Lab): void {
  if (dataFallback === null) return;
  const { directory, reason, detail } = dataFallback;
  const remedy =
    reason === 'locked' ? 'Stop the other lab' : `Repair or rename ${escapeUnprintable(directory)}`;
  process.stderr.write(
    `lab: this lab is temporary and its data is deleted on exit: ${escapeUnprintable(detail.text)}. ${remedy} and start again, or use --data DIR.\n`,
  );
}

function formatOpenError(error: unknown): string {
  if (!(error instanceof LabError)) throw error;
  const { message, hint } = error.failure;
  return escapeUnprintable(hint === null ? message : `${message} ${hint}`);
}

/**
 * Resolves with the exit status on a termination signal or an uncaught exception. The handlers stay installed because
 * Ctrl+C delivers two signals, from the terminal and from npm, and the second must not interrupt the shutdown.
 */
function waitForTermination(): Promise<number> {
  return new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => resolve(0));
    process.once('uncaughtException', (error) => {
      const [first = '', topFrame = ''] = (error.stack ?? error.message).split('\n');
      resolve(reportError(`exiting after an internal error: ${first} ${topFrame.trim()}`, 1));
      if (process.env['FENCEPOST_DEBUG'] !== undefined) process.stderr.write(`${error.stack}\n`);
    });
  });
}

/** Opens the default browser. Errors are ignored because the address has already been printed. */
function openBrowser(address: string): void {
  const [command, ...args] =
    process.platform === 'darwin'
      ? ['open', address]
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '', address]
        : ['xdg-open', address];
  spawn(command ?? '', args, { stdio: 'ignore', detached: true })
    .on('error', () => undefined)
    .unref();
}

function reportError(message: string, status: number): number {
  process.stderr.write(`lab: ${message}\n`);
  return status;
}

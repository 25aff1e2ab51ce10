/** `fencepost lab`: runs the lab and serves its UI to a browser. */

import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { formatCommandLine } from '#core/host/command-line.ts';
import { getRendererDirectory } from '#core/host/entries.ts';
import { formatTruncation } from '#core/host/format-truncation.ts';
import type { LabArguments } from '#core/host/lab-options.ts';
import { type LoopbackHost, openLoopbackHost } from '#core/host/loopback-host.ts';
import { formatStartFailure } from '#core/host/start-failure.ts';
import { getChosenDataDirectory, type LogRecoveryEvent, startUserLab } from '#core/host/start-lab.ts';
import { waitForTermination } from '#core/host/termination.ts';
import { openLogPath } from '#core/lab/calls/log-calls.ts';
import type { Lab } from '#core/lab/lab.ts';
import { ForeignDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { CommandError, EXIT_FAILED, printError, warnIfExposed, writeStderr, writeStdout } from './command.ts';
import { ProgressLine } from './progress-line.ts';
import { formatRecoveryProgress } from './startup-reporter.ts';
import { awaitShutdown, printStorageChange } from './storage-failures.ts';

const SNAPSHOT_EXTENSION = /\.fence$/i;

/** Runs a lab, with `paths` opened read-only, until a termination signal arrives. Returns the exit status. */
export async function runLab(paths: readonly string[], args: LabArguments): Promise<number> {
  const { port, uiPort } = args;
  const rendererDirectory = getRendererDirectory();
  if (!existsSync(join(rendererDirectory, 'index.html'))) {
    throw new CommandError(`the UI is not built (${rendererDirectory} has no index.html); run npm run build`);
  }
  const data = getChosenDataDirectory(args.data);
  const progress = new ProgressLine(process.stderr);
  const onRecovering = (event: LogRecoveryEvent): void => progress.show(formatRecoveryProgress(event));
  // A signal that arrives during start-up is handled once the broker has started, so that it shuts down cleanly.
  const exitStatus = waitForExitStatus();
  const running = await startUserLab({ ...args, data, onRecovering })
    .finally(() => progress.clear())
    .catch((error: unknown) => {
      const failure = formatStartFailure(error, { port, data });
      if (!(error instanceof ForeignDirectoryError)) throw new CommandError(failure);
      const action = args.data ? 'run' : 'unset FENCEPOST_DATA and run';
      throw new CommandError(
        `${failure} To open it, ${action}: ${formatCommandLine(['fencepost', 'lab', error.directory])}`,
      );
    });
  try {
    const earlyStatus = await Promise.race([exitStatus, openPaths(running.lab, paths)]);
    if (earlyStatus !== undefined) return earlyStatus;
    const host = await openLoopbackHost({
      port: uiPort,
      directory: rendererDirectory,
      onWindow: running.serveWindow,
    }).catch((error: unknown) => {
      throw new CommandError(formatStartFailure(error, { port: uiPort }));
    });
    announce(running.lab, host, args);
    return await exitStatus.finally(host.close);
  } finally {
    await awaitShutdown(
      running.terminate((line) => printError('lab', line)),
      running.lab.directory,
    );
  }
}

/** Prints the lab's warnings and addresses, and opens the browser. */
function announce(lab: Lab, host: LoopbackHost, args: LabArguments): void {
  warnIfTemporary(lab);
  for (const { data, nodeId } of lab.truncations)
    printError('lab', `warning: ${formatTruncation(data, lab.cluster.logs.path, nodeId)}`);
  if (lab.portFallback !== null) printError('lab', `warning: ${lab.portFallback.text}`);
  if (lab.brokerFallback !== null)
    printError(
      'lab',
      `warning: the broker count is ${lab.brokerCount} instead of ${lab.brokerFallback.brokerCount}: ${lab.brokerFallback.reason.text}`,
    );
  lab.bus.subscribe(({ type }) => {
    if (type === 'broker.storageChanged')
      printStorageChange('lab', lab.cluster.control?.storageFailure() ?? null);
  });
  warnIfExposed('lab', lab.cluster.control?.exposedAddresses() ?? []);
  const { bootstrap } = lab.cluster;
  const data = lab.cluster.logs.path;
  writeStdout(
    args.json
      ? `${JSON.stringify({ open: host.address, bootstrap, data })}\n`
      : `open ${host.address}\nbroker ${bootstrap}, data ${data}\n`,
  );
  if (args.open) openBrowser(host.createLaunchAddress());
}

/**
 * Opens the paths in order, relative to the working directory. The UI initially shows the first one.
 * @throws {LabError} If a path cannot be opened.
 */
async function openPaths(lab: Lab, paths: readonly string[]): Promise<undefined> {
  for (const path of paths.map((source) => resolve(source))) {
    const source = await lab.recentPaths.track(path, () => openPath(lab, path));
    lab.launchTarget ??= source;
  }
}

async function openPath(lab: Lab, path: string): Promise<Lab['launchTarget']> {
  if (!SNAPSHOT_EXTENSION.test(path)) return (await openLogPath(lab, path)).id;
  const view = await lab.snapshots?.archives.open({ path, upload: null });
  return view?.archiveId ?? null;
}

function warnIfTemporary({ dataFallback }: Lab): void {
  if (dataFallback === null) return;
  const { directory, reason, detail } = dataFallback;
  const remedy = {
    locked: 'Stop the other lab',
    unwritable: `Make ${directory} writable`,
    unusable: `Repair or rename ${directory}`,
  }[reason];
  printError(
    'lab',
    `this lab is temporary and its data is deleted on exit: ${detail.text}. ${remedy} and start again, or use --data DIR.`,
  );
}

/** Resolves with the exit status on termination or an uncaught exception. */
function waitForExitStatus(): Promise<number> {
  return new Promise((resolve) => {
    void waitForTermination().then(() => resolve(0));
    process.once('uncaughtException', (error) => {
      const [firstLine = '', topFrame = ''] = (error.stack ?? error.message).split('\n');
      printError('lab', `exiting after an internal error: ${firstLine} ${topFrame.trim()}`);
      resolve(EXIT_FAILED);
      if (process.env['FENCEPOST_DEBUG'] !== undefined) writeStderr(`${error.stack}\n`);
    });
  });
}

/** Opens the default browser, or prints a warning if that fails. */
function openBrowser(address: string): void {
  const [command, ...args] =
    process.platform === 'darwin'
      ? ['open', address]
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '', address]
        : ['xdg-open', address];
  const warn = (reason: string): void =>
    printError('lab', `warning: no browser was opened (${reason}). Open the printed URL yourself.`);
  try {
    spawn(command ?? '', args, { stdio: 'ignore', detached: true, windowsHide: true })
      .on('error', (error) => warn(error.message))
      .on('exit', (status) => {
        if (status) warn(`${command} exited with status ${status}`);
      })
      .unref();
  } catch (error) {
    // Node throws some errors instead of emitting them, such as EPERM for a program that a policy blocks.
    warn((error as Error).message);
  }
}

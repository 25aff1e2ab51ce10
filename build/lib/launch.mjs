/** Runs the built application, in a desktop window if possible and in a browser otherwise. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { findElectron, hasDisplay } from './electron.mjs';
import { ROOT } from './install.mjs';
import { onInterruption } from './interruption.mjs';

/** Chromium's helper processes can keep standard error open after Electron has exited. */
const STDERR_DRAIN_MS = 1_000;
/** Well above the time that the application allows for saving its run. */
const STOP_TIMEOUT_S = 30;
/** The exit statuses that the application itself uses. Windows reports a crash as another status. */
const APPLICATION_STATUSES = [0, 1, 2];
/** Matches Chromium's errors for a system, such as Ubuntu 24.04, that restricts unprivileged user namespaces. */
const SANDBOX_FAILURE =
  /SUID sandbox helper|No usable sandbox|setuid_sandbox|credentials\.cc|failed to execvp/;
const HELP = `Usage: npm start -- [--browser] [options] [path...]

Opens Fencepost in a desktop window, or with --browser in your browser.
The other options are those of "fencepost lab":
`;
/** npm changes to the package's folder, but relative paths refer to the folder it was called in. */
const cwd = process.env.INIT_CWD ?? process.cwd();

/** Runs the application with the options of `fencepost lab`, plus `--browser`. Electron opens the folder `application`. Returns the exit status. */
export async function launch(args, application = ROOT) {
  const labArgs = args.filter((argument) => argument !== '--browser');
  const isHelp = args.includes('--help') || args.includes('-h');
  if (isHelp) console.log(HELP);
  if (isHelp || args.includes('--browser')) return runInBrowser(labArgs);
  const electron = hasDisplay() ? await findElectron() : { reason: 'there is no display' };
  const { status, reason } =
    electron.executable === undefined
      ? electron
      : await runDesktop(electron.executable, application, labArgs);
  if (reason === undefined) return status;
  console.log(
    `No desktop window: ${reason}. Open the address below in a browser ("npm start -- --browser" goes there directly).`,
  );
  return runInBrowser(labArgs);
}

async function runInBrowser(args) {
  const command = [
    path.join(ROOT, 'dist', 'cli.cjs'),
    'lab',
    ...(hasDisplay() ? [] : ['--no-open']),
    ...args,
  ];
  const stdio = ['inherit', 'inherit', 'inherit', 'ipc'];
  const { code } = await supervise(spawn(process.execPath, command, { stdio, cwd }));
  return code ?? 1;
}

/** Returns the exit `status`, or a `reason` if Electron failed before its window connected to the lab. */
async function runDesktop(executable, application, args) {
  const token = randomUUID();
  // Terminals inside Electron-based editors can pass on ELECTRON_RUN_AS_NODE, which turns Electron into plain Node.
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: undefined, FENCEPOST_STARTED_TOKEN: token };
  // Chromium cannot run its sandbox as root. For any other user the sandbox is never disabled.
  const sandbox = process.platform === 'linux' && process.getuid() === 0 ? ['--no-sandbox'] : [];
  try {
    const child = spawn(executable, [...sandbox, application, ...attachUrlValues(args)], {
      // On Linux, Chromium uses file descriptor 3.
      stdio: ['ignore', 'inherit', 'pipe', ...(process.platform === 'linux' ? ['ignore'] : []), 'ipc'],
      cwd,
      // The terminal's signals would end Chromium's helper processes, and on Windows Electron itself, before the run is saved.
      detached: true,
      env: { ...env, ELECTRON_NO_ATTACH_CONSOLE: '1' },
    });
    const output = followOutput(child.stderr, token);
    const { code, signal, isStopping } = await supervise(child);
    await Promise.race([output.closed, delay(STDERR_DRAIN_MS)]);
    const ending = `Electron exited with ${signal ?? `status ${code}`}`;
    if (output.hasStarted && !isStopping && !APPLICATION_STATUSES.includes(code))
      console.log(
        `Fencepost stopped unexpectedly: ${ending}. Start it again, or run "npm start -- --browser" to use it in a browser.`,
      );
    if (output.hasStarted || isStopping || (code === 0 && !output.reason)) return { status: code ?? 1 };
    // Drops Chromium's "[pid:time:FATAL:file]" prefix.
    const detail = output.errorLine === '' ? '' : ` (${output.errorLine.replace(/^\[.*?\] /, '')})`;
    const remedy = findSandboxRemedy(path.dirname(executable), output);
    if (remedy !== undefined) console.log(remedy);
    return { reason: output.reason || `${ending} during start-up${detail}` };
  } catch (error) {
    return { reason: `Electron could not be started (${error.message})` };
  }
}

/** On Windows, Electron exits without a message if any argument follows one that looks like a URL, as a listener does. */
function attachUrlValues(args) {
  const attached = [];
  for (const argument of args) {
    const isListener = /^--[\w-]*listeners$/.test(attached.at(-1) ?? '');
    attached.push(isListener ? `${attached.pop()}=${argument}` : argument);
  }
  return attached;
}

/** Returns advice if Chromium's sandbox caused a failed start. `folder` contains the executable. */
function findSandboxRemedy(folder, { hasSandboxFailed }) {
  // On Windows, Electron prints its own remedy if the sandbox cannot read that folder.
  if (process.platform !== 'linux' || !hasSandboxFailed) return undefined;
  // electron/electron#44414
  if (folder.includes(' '))
    return `On this system, Electron's sandbox cannot start from a path that contains a space (${folder}). Move the Fencepost folder to a path without spaces and start again.`;
  const helper = `'${path.join(folder, 'chrome-sandbox').replaceAll("'", `'\\''`)}'`;
  return `Electron's sandbox cannot start on this system. To get the desktop window, run this once and start again:\n  sudo chown root:root ${helper} && sudo chmod 4755 ${helper}`;
}

/** Passes Electron's standard error through and watches it for the token that electron/startup.ts prints. */
function followOutput(stderr, token) {
  const lines = createInterface({ input: stderr });
  const output = {
    hasStarted: false,
    reason: '',
    hasSandboxFailed: false,
    errorLine: '',
    closed: once(lines, 'close'),
  };
  lines.on('line', (line) => {
    if (line.includes(token)) {
      output.reason = line.split(token)[1];
      output.hasStarted = output.reason === '';
      return;
    }
    console.error(line);
    output.hasSandboxFailed ||= SANDBOX_FAILURE.test(line);
    // Errors after a fatal one are only its consequences.
    if (line.trim() !== '' && !output.errorLine.includes(':FATAL:')) output.errorLine = line;
  });
  return output;
}

/**
 * Waits for the child to exit. An interruption sets `isStopping` and closes the IPC channel, at which the application saves its run
 * and exits (core/host/termination.ts). Unlike a signal, that also works on Windows.
 */
async function supervise(child) {
  let timer;
  const stopListening = onInterruption(() => {
    console.error('\nStopping Fencepost …');
    if (child.connected) child.disconnect();
    timer = setTimeout(() => {
      console.error(
        `Fencepost did not stop within ${STOP_TIMEOUT_S} s, and is killed. The next start recovers its logs.`,
      );
      child.kill('SIGKILL');
    }, STOP_TIMEOUT_S * 1000);
  });
  const [code, signal] = await once(child, 'exit').finally(stopListening);
  clearTimeout(timer);
  return { code, signal, isStopping: timer !== undefined };
}

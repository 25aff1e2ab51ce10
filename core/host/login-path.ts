/** Finds the user's programs as a terminal does. A desktop application does not inherit the PATH that Homebrew, nvm or SDKMAN set. */
import { fork } from 'node:child_process';
import { resolveChildProgram } from './entries.ts';

/** The default of VS Code's `application.shellEnvironmentResolutionTimeout`. */
const TIMEOUT_MS = 10_000;

let loginPath: Promise<string> | undefined;

/** Returns the environment for the user's programs. The desktop application reads the login shell's PATH on the first call. Never rejects. */
export async function resolveUserEnvironment(): Promise<NodeJS.ProcessEnv> {
  if (process.versions['electron'] === undefined || process.platform === 'win32') return process.env;
  loginPath ??= readLoginPath().catch(() => '');
  return { ...process.env, PATH: mergePaths(process.env['PATH'] ?? '', await loginPath) };
}

/** Returns the login PATH after the directories that only the inherited one has, such as an activated virtual environment's. */
export function mergePaths(inherited: string, login: string): string {
  const directories = login.split(':');
  const added = inherited.split(':').filter((directory) => !directories.includes(directory));
  return [...added, ...directories].filter(Boolean).join(':');
}

/**
 * Returns the login shell's PATH, or an empty string if the shell does not finish in time. `shell-env` runs in a detached process,
 * because it cannot stop a shell that hangs, and because its interactive shell would take over this process's terminal.
 * @throws {Error} If that process cannot be started.
 */
export function readLoginPath(): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = fork(resolveChildProgram('login'), {
      execArgv: [],
      env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      detached: true,
    });
    setTimeout(() => child.connected && child.disconnect(), TIMEOUT_MS).unref();
    child.on('error', reject);
    child.once('message', resolve);
    child.once('disconnect', () => resolve(''));
  });
}

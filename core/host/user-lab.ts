/** The user's persistent lab, shared by the desktop application and `fencepost lab`. */
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { describeError } from '#core/base/message.ts';
import { isListenError, type RunningLab, type StartLabOptions, startLab } from './start-lab.ts';

/** Returns the per-user data directory, following the conventions of the operating system. */
export function getDefaultDataDirectory(): string {
  switch (process.platform) {
    case 'win32':
      // Not the roaming profile, which is copied over the network at every logon.
      return join(resolveBaseDirectory('LOCALAPPDATA', 'AppData/Local'), 'Fencepost', 'data');
    case 'darwin':
      return join(homedir(), 'Library', 'Application Support', 'Fencepost', 'data');
    default:
      return join(resolveBaseDirectory('XDG_DATA_HOME', '.local/share'), 'fencepost', 'data');
  }
}

function resolveBaseDirectory(variable: string, relativeToHome: string): string {
  const value = process.env[variable] ?? '';
  return isAbsolute(value) ? value : join(homedir(), relativeToHome);
}

/** Returns the directory chosen with `--data` or FENCEPOST_DATA, or undefined if both are missing or empty. */
export function getChosenDataDirectory(option: string | undefined): string | undefined {
  return option || process.env['FENCEPOST_DATA'] || undefined;
}

/**
 * Starts a lab in `options.data`, or else in the per-user data directory. If the per-user directory is locked or unusable, the lab
 * starts in a temporary directory and reports the reason in `lab.dataFallback`, so the application always opens.
 *
 * @throws If a port or directory that the user chose cannot be used.
 */
export async function startUserLab(options: StartLabOptions): Promise<RunningLab> {
  if (options.data !== undefined) return startLab(options);
  const directory = getDefaultDataDirectory();
  try {
    return await startLab({ ...options, data: directory });
  } catch (error) {
    if (!(error instanceof Error) || isListenError(error)) throw error;
    const reason = 'problem' in error && error.problem === 'locked' ? 'locked' : 'unusable';
    const running = await startLab(options);
    running.lab.dataFallback = { directory, reason, detail: describeError(error) };
    return running;
  }
}

import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { parsePort } from '#core/host/parse-port.ts';
import type { StartLabOptions } from '#core/host/start-lab.ts';
import { parseBrokerCount } from '#core/lab-api/views/lab-views.ts';

/** The options of `fencepost lab` that apply to the desktop application. */
export interface CommandLine
  extends Pick<StartLabOptions, 'brokerCount' | 'listeners' | 'advertisedListeners'> {
  readonly data: string | undefined;
  readonly port: number | undefined;
  /** Absolute paths to open read-only. */
  readonly paths: readonly string[];
  /** The option whose value is missing or invalid, if any. */
  readonly invalidOption: 'data' | 'port' | 'brokers' | undefined;
}

/**
 * Parses the desktop application's arguments. Unknown options are ignored because they may be Chromium's.
 *
 * @param appPath The application's folder if it is not packaged. The arguments up to that folder are
 * Electron's own.
 */
export function parseCommandLine(args: readonly string[], appPath: string | undefined): CommandLine {
  const { values, positionals } = parseArgs({
    args: args.slice(args.findIndex((argument) => path.resolve(argument) === appPath) + 1),
    // `--ui-port` has no effect here; it is declared so that its value is not opened as a path.
    options: {
      data: { type: 'string' },
      port: { type: 'string' },
      brokers: { type: 'string' },
      'ui-port': { type: 'string' },
      listeners: { type: 'string' },
      'advertised-listeners': { type: 'string' },
    },
    strict: false,
  });
  const data = typeof values.data === 'string' && !values.data.startsWith('--') ? values.data : undefined;
  const port = values.port === undefined ? undefined : parsePort(String(values.port));
  const paths = positionals.filter((argument) => argument !== '').map(toAbsolutePath);
  const options = {
    data,
    port,
    brokerCount: parseBrokerCount(values.brokers),
    paths,
    listeners: values.listeners?.toString(),
    advertisedListeners: values['advertised-listeners']?.toString(),
  };
  if (data !== values.data) return { ...options, invalidOption: 'data' };
  if (values.brokers !== undefined && options.brokerCount === undefined)
    return { ...options, invalidOption: 'brokers' };
  return { ...options, invalidOption: Number.isNaN(port) ? 'port' : undefined };
}

/** Resolves a path or a file URL, which Linux file managers pass. */
function toAbsolutePath(argument: string): string {
  try {
    return fileURLToPath(argument);
  } catch {
    return path.resolve(argument);
  }
}

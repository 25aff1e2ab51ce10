import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { addLabOptions, type LabArguments, readLabArguments } from '#core/host/lab-options.ts';

/** The desktop application's arguments, which are those of `fencepost lab`. */
interface CommandLine {
  readonly options: Partial<LabArguments>;
  /** The names of the options that were given. */
  readonly flags: readonly string[];
  /** Absolute paths to open read-only. */
  readonly paths: readonly string[];
  /** Set if the arguments are invalid. The other fields are then empty. */
  readonly usageError?: string;
}

/**
 * Parses the desktop application's arguments. Unknown options are ignored because they may be Chromium's.
 *
 * @param appPath The application's folder if it is not packaged. The arguments up to that folder are
 * Electron's own.
 */
export function parseCommandLine(args: readonly string[], appPath: string | undefined): CommandLine {
  const command = addLabOptions(new Command())
    .helpOption(false)
    .allowUnknownOption()
    .exitOverride()
    .configureOutput({ outputError: () => undefined });
  const literals = args.includes('--') ? args.slice(args.indexOf('--') + 1) : [];
  try {
    command.parse(args.slice(args.findIndex((argument) => path.resolve(argument) === appPath) + 1), {
      from: 'user',
    });
    return {
      options: readLabArguments(command),
      flags: command.options
        .filter((option) => command.getOptionValueSource(option.attributeName()) === 'cli')
        .map((option) => `--${option.name()}`),
      paths: command.args
        .filter((argument) => /^[^-]/.test(argument) || literals.includes(argument))
        .map(toAbsolutePath),
    };
  } catch (error) {
    return {
      options: {},
      flags: [],
      paths: [],
      usageError: (error as Error).message.replace(/^error: /, ''),
    };
  }
}

/** Resolves a path or a file URL, which Linux file managers pass. */
function toAbsolutePath(argument: string): string {
  try {
    return fileURLToPath(argument);
  } catch {
    return path.resolve(argument);
  }
}

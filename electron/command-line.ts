import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { addLabOptions, type LabArguments, readLabArguments } from '#core/host/lab-options.ts';
import packageJson from '../package.json' with { type: 'json' };

/** The exit status for arguments that the application does not act on. */
export const EXIT_USAGE = 2;
/** The commands of the command-line tool, which has the same name as the packaged executable. */
const CLI_COMMAND =
  /^(broker|lab|demo|compare|rerun|what-if|verify|inspect|dump|doctor|export|open|scenario|transactions|help)$/;
/** A word that may be a mistyped command, unlike `typo.fence` or `orders-0`. */
const COMMAND_LIKE = /^[a-z]+$/i;
/** The options of `fencepost lab` that have no effect on the desktop window. */
const BROWSER_OPTIONS = ['--ui-port', '--no-open', '--json'];
const CLI_REMEDY = `This executable is the desktop application. Commands such as "fencepost verify" need the command-line tool.
To install it, run "npm run build" and "npm link" in the source folder, and put npm's
folder of commands first on your PATH. See "Command line" in docs/guide.md.`;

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
    command.parse(dropElectronArguments(args, appPath), { from: 'user' });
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

/**
 * Returns the output and exit status for arguments that must not open the window: a command, a missing relative path (which may be
 * a mistyped command), `--help` or `--version`. The parameters are those of `parseCommandLine`.
 */
export function findTerminalResponse(
  args: readonly string[],
  appPath: string | undefined,
): { readonly text: string; readonly status: number } | undefined {
  const own = dropElectronArguments(args, appPath);
  const command = addLabOptions(new Command('fencepost')).version(packageJson.version);
  for (const option of command.options) option.hideHelp(BROWSER_OPTIONS.includes(option.long ?? ''));
  const operands = own.filter(
    (argument, i) =>
      /^[^-]/.test(argument) &&
      !command.options.some(({ long, required }) => required && long === own[i - 1]),
  );
  const reject = (reason: string, mayBeCommand = true) => ({
    text: `fencepost: ${reason}.${mayBeCommand ? `\n${CLI_REMEDY}` : ''}`,
    status: EXIT_USAGE,
  });
  if (CLI_COMMAND.test(operands[0] ?? '')) return reject(`the command "${operands[0]}" was not run`);
  // A file manager passes absolute paths or URLs and has no terminal, so the window reports their errors.
  const missing = operands.find(
    (operand) => !path.isAbsolute(operand) && !operand.includes('://') && !existsSync(operand),
  );
  if (missing !== undefined)
    return reject(
      `cannot find a file or directory named "${missing}"`,
      missing === operands[0] && COMMAND_LIKE.test(missing),
    );
  if (own.includes('--help') || own.includes('-h'))
    return { text: `${command.helpInformation()}\n${CLI_REMEDY}`, status: 0 };
  if (own.includes('--version') || own.includes('-V')) return { text: packageJson.version, status: 0 };
  return undefined;
}

function dropElectronArguments(args: readonly string[], appPath: string | undefined): readonly string[] {
  return args.slice(args.findIndex((argument) => path.resolve(argument) === appPath) + 1);
}

/** Resolves a path or a file URL, which Linux file managers pass. */
function toAbsolutePath(argument: string): string {
  try {
    return fileURLToPath(argument);
  } catch {
    return path.resolve(argument);
  }
}

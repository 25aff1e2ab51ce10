import type { Command } from 'commander';

const HELP_ARGUMENTS = new Set(['help', '--help', '-h']);

/**
 * Removes the help flags if the arguments name an unknown command. Otherwise Commander would print the parent's help
 * for `bogus --help` instead of an error. Assumes that options before a command take no values.
 */
export function stripHelpForUnknownCommand(program: Command, args: readonly string[]): readonly string[] {
  let command = program;
  for (const arg of args) {
    if (arg.startsWith('-') || HELP_ARGUMENTS.has(arg)) continue;
    if (command.commands.length === 0) break;
    const next = command.commands.find((candidate) => candidate.name() === arg);
    if (next === undefined) return args.filter((candidate) => !HELP_ARGUMENTS.has(candidate));
    command = next;
  }
  return args;
}

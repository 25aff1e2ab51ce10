import { resolveChildProgram } from '#core/host/entries.ts';

const { execArgv, path } = resolveChildProgram('cli');

/** The arguments that make Node run the `fencepost` command: its bundle under `npm test`, otherwise its sources. */
export const CLI_ARGS = [...execArgv, path];

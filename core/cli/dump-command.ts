/**
 * `fencepost dump FILE… [options]`: prints segments, indexes and producer snapshots exactly as `kafka-dump-log
 * --deep-iteration --print-data-log` does. Where that tool throws, this command prints the reason to stderr and exits
 * with 1. Control characters are escaped only on a terminal.
 */

import path from 'node:path';
import { dump } from '#core/inspect/dump/dump.ts';
import {
  DUMP_DEFAULTS,
  type DumpDecoder,
  DumpFailure,
  type DumpFile,
  type DumpOptions,
} from '#core/inspect/dump/dump-context.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { EXIT_FAILED, EXIT_OK, UsageError } from './command.ts';
import { StandardOutput } from './standard-output.ts';

/** The options of `kafka-dump-log`. */
export interface DumpArguments {
  /** Comma-separated list of additional files. */
  readonly files?: string | undefined;
  readonly offsetsDecoder?: boolean | undefined;
  readonly transactionLogDecoder?: boolean | undefined;
  readonly skipRecordMetadata?: boolean | undefined;
  readonly indexSanityCheck?: boolean | undefined;
  readonly verifyIndexOnly?: boolean | undefined;
  /** In bytes. */
  readonly maxMessageSize?: string | undefined;
  /** In bytes. */
  readonly maxBytes?: string | undefined;
}

/** Dumps the files and returns the exit status. */
export async function runDump(files: readonly string[], args: DumpArguments): Promise<number> {
  const output = new StandardOutput({ isVerbatimInPipes: true });
  try {
    const targets = [...files, ...(args.files?.split(',').filter((file) => file !== '') ?? [])];
    if (targets.length === 0)
      throw new UsageError(
        'no files given; name at least one .log, .index, .timeindex, .snapshot or .txnindex file',
      );
    const isComplete = await dump(
      createNodePlatform().disk,
      targets.map(toDumpFile),
      toDumpOptions(args),
      output,
    );
    await output.drain();
    return isComplete ? EXIT_OK : EXIT_FAILED;
  } catch (error) {
    if (!(error instanceof DumpFailure)) throw error;
    output.printError(`dump: ${error.message.replaceAll('\n', ' ')}`);
    return EXIT_FAILED;
  }
}

/** Normalises a path as `java.io.File` does: removes duplicate and trailing separators but keeps `.` and `..`. */
function toDumpFile(argument: string): DumpFile {
  const nativePath = path.sep === '/' ? argument : argument.replaceAll('/', path.sep);
  const repeatedSeparators = path.sep === '/' ? /\/{2,}/g : /(?!^)\\{2,}/g;
  const collapsed = nativePath.replace(repeatedSeparators, path.sep);
  const shown = collapsed.length > 1 && collapsed.endsWith(path.sep) ? collapsed.slice(0, -1) : collapsed;
  const absolute = path.isAbsolute(shown) ? shown : `${process.cwd()}${path.sep}${shown}`;
  return { shown, absolute, directory: path.dirname(absolute), name: path.basename(absolute) };
}

function toDumpOptions(args: DumpArguments): DumpOptions {
  return {
    decoder: selectDecoder(args),
    skipRecordMetadata: args.skipRecordMetadata ?? DUMP_DEFAULTS.skipRecordMetadata,
    indexSanityCheck: args.indexSanityCheck ?? DUMP_DEFAULTS.indexSanityCheck,
    verifyIndexOnly: args.verifyIndexOnly ?? DUMP_DEFAULTS.verifyIndexOnly,
    maxMessageSize: parseSize('--max-message-size', args.maxMessageSize) ?? DUMP_DEFAULTS.maxMessageSize,
    maxBytes: parseSize('--max-bytes', args.maxBytes) ?? DUMP_DEFAULTS.maxBytes,
  };
}

/** Selects the record decoder. As in `kafka-dump-log`, the offsets decoder wins if both are set. */
function selectDecoder({ offsetsDecoder, transactionLogDecoder }: DumpArguments): DumpDecoder {
  if (offsetsDecoder === true) return 'offsets';
  return transactionLogDecoder === true ? 'transaction-log' : 'text';
}

function parseSize(option: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const size = Number(text);
  if (!/^[0-9]+$/.test(text) || size > 2147483647) {
    throw new UsageError(`${option} ${text}: expected a number of bytes up to 2147483647`);
  }
  return size;
}

import fs from 'node:fs';
import * as fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { dump } from '#core/inspect/dump/dump.ts';
import { DUMP_DEFAULTS, type DumpDecoder, DumpFailure } from '#core/inspect/dump/dump-context.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { createTestDirectory, fixturePath, removeRecursively } from '../support/system/files.ts';

const LOG_DIRS = fixturePath('log-dirs');
const directory = createTestDirectory();

afterAll(() => removeRecursively(directory));

/** Returns the dump output for a file. Ignores expected dump failures and rethrows any other error. */
async function dumpFile(name: string, decoder: DumpDecoder = 'text'): Promise<string> {
  let text = '';
  const output = {
    print: (piece: string) => {
      text += piece;
    },
    endLine: () => {},
    printError: () => {},
    isFull: false,
    drain: async () => {},
  };
  try {
    await dump(
      createNodePlatform().disk,
      [{ shown: name, absolute: name, directory, name }],
      { ...DUMP_DEFAULTS, decoder },
      output,
    );
  } catch (error) {
    if (!(error instanceof DumpFailure)) throw error;
  }
  return text;
}

type Corruption = { readonly kind: 'flip' | 'cut'; readonly at: number; readonly bit: number };

function arbitraryCorruption(size: number): fc.Arbitrary<Corruption> {
  return fc.record({
    kind: fc.constantFrom('flip' as const, 'flip' as const, 'flip' as const, 'cut' as const),
    at: fc.nat(size - 1),
    bit: fc.nat(7),
  });
}

function corrupt(bytes: Buffer, { kind, at, bit }: Corruption): Buffer {
  if (kind === 'cut') return bytes.subarray(0, at);
  const copy = Buffer.from(bytes);
  copy[at] = (copy[at] as number) ^ (1 << bit);
  return copy;
}

const LOGS: readonly (readonly [string, string, DumpDecoder])[] = [
  ['transactions', 'txn-basic/data/orders-0/00000000000000000000.log', 'text'],
  ['old formats', 'old-formats/data/mixed-0/00000000000000000000.log', 'text'],
  ['all codecs', 'plain/data/plain-1/00000000000000000000.log', 'text'],
  ['offsets', 'txn-basic/data/__consumer_offsets-42/00000000000000000000.log', 'offsets'],
  ['transaction states', 'txn-basic/data/__transaction_state-18/00000000000000000000.log', 'transaction-log'],
];

test.each(LOGS)(
  'dumps a corrupt log (%s) up to the corruption without crashing',
  async (_, source, decoder) => {
    const name = '00000000000000000000.log';
    const original = fs.readFileSync(`${LOG_DIRS}/${source}`);
    fs.writeFileSync(`${directory}/${name}`, original);
    const lines = (await dumpFile(name, decoder)).split(/(?<=\n)/);
    /** Returns the output for the batches that end at or before byte `at`. */
    const textBefore = (at: number): string => {
      let end = lines.length;
      for (const [i, line] of lines.entries()) {
        const [, position, size] = / position: ([0-9]+) .* size: ([0-9]+) /.exec(line) ?? [];
        if (position !== undefined && Number(position) + Number(size) > at) {
          end = i;
          break;
        }
      }
      return lines.slice(0, end).join('');
    };
    await fc.assert(
      fc.property(arbitraryCorruption(original.length), async (corruption) => {
        fs.writeFileSync(`${directory}/${name}`, corrupt(original, corruption));
        expect((await dumpFile(name, decoder)).startsWith(textBefore(corruption.at))).toBe(true);
      }),
      { numRuns: 150 },
    );
  },
);

describe('dumping index and producer snapshot files', () => {
  const source = `${LOG_DIRS}/rolled/data/rolled-0`;
  const stem = '00000000000000000000';
  test.each(['index', 'timeindex', 'snapshot', 'txnindex'])(
    'does not crash on a corrupt .%s file',
    async (suffix) => {
      for (const extension of ['log', 'index', 'timeindex']) {
        fs.copyFileSync(`${source}/${stem}.${extension}`, `${directory}/${stem}.${extension}`);
      }
      const found = fs
        .readdirSync(source)
        .find((file) => file.endsWith(`.${suffix}`) && fs.statSync(`${source}/${file}`).size > 0);
      const original = fs.readFileSync(`${source}/${found}`);
      await fc.assert(
        fc.property(arbitraryCorruption(original.length), async (corruption) => {
          fs.writeFileSync(`${directory}/${stem}.${suffix}`, corrupt(original, corruption));
          expect(await dumpFile(`${stem}.${suffix}`)).toContain('Dumping ');
        }),
        { numRuns: 150 },
      );
    },
  );
});

import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { dump } from '#core/inspect/dump/dump.ts';
import {
  DUMP_DEFAULTS,
  type DumpDecoder,
  DumpFailure,
  type DumpOptions,
  type DumpOutput,
} from '#core/inspect/dump/dump-context.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { FailingDisk } from '../../../support/fakes/failing-disk.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  listRecursively,
  removeRecursively,
} from '../../../support/system/files.ts';

const FIXTURES = fixturePath();
const { disk } = createNodePlatform();

class RecordingOutput implements DumpOutput {
  text = '';
  readonly complaints: string[] = [];
  readonly isFull = true;
  failure: string | undefined;

  print(text: string): void {
    this.text += text;
  }
  endLine(): void {
    if (!this.text.endsWith('\n')) this.text += '\n';
  }
  printError(line: string): void {
    this.complaints.push(line);
  }
  async drain(): Promise<void> {}
}

function chooseDecoder(file: string): DumpDecoder {
  if (file.startsWith('__transaction_state-')) return 'transaction-log';
  return file.startsWith('__consumer_offsets-') ? 'offsets' : 'text';
}

/**
 * Dumps `files`, relative to `directory`. Standard output shows the names as given; error messages prepend `prefix`.
 */
async function runDump(
  directory: string,
  files: readonly string[],
  options: Partial<DumpOptions> = {},
  prefix = '',
): Promise<RecordingOutput> {
  const output = new RecordingOutput();
  const targets = files.map((file) => {
    const parts = file.split('/');
    const name = parts.pop() ?? '';
    return { shown: file, absolute: `${prefix}${file}`, directory: [directory, ...parts].join('/'), name };
  });
  try {
    await dump(disk, targets, { ...DUMP_DEFAULTS, ...options }, output);
  } catch (error) {
    if (!(error instanceof DumpFailure)) throw error;
    output.failure = error.message;
  }
  return output;
}

function listTextFiles(directory: string): string[] {
  return listRecursively(directory).filter((name) => name.endsWith('.txt'));
}

/**
 * Groups error lines by file and sorts them, because `kafka-dump-log` orders files by the hash of their absolute path.
 */
function groupErrorsByFile(lines: readonly string[]): string[] {
  return lines
    .join('\n')
    .split(/\n(?=[A-Z])/)
    .sort();
}

const LOG_DIRS = `${FIXTURES}/log-dirs`;
const SETS = fs.readdirSync(LOG_DIRS).filter((set) => fs.existsSync(`${LOG_DIRS}/${set}/dump`));

describe.each(SETS)('dump of an Apache Kafka log directory: %s', (set) => {
  const recorded = `${LOG_DIRS}/${set}/dump`;
  const files = listTextFiles(recorded)
    .map((name) => name.slice(0, -'.txt'.length))
    .filter((name) => name !== 'standard-error')
    .sort();

  test(`matches kafka-dump-log exactly for ${files.length} files`, async () => {
    const complaints: string[] = [];
    for (const file of files) {
      const output = await runDump(`${LOG_DIRS}/${set}/data`, [file], { decoder: chooseDecoder(file) });
      expect(output.failure).toBeUndefined();
      expect(output.text).toBe(fs.readFileSync(`${recorded}/${file}.txt`, 'utf8'));
      complaints.push(...output.complaints);
    }
    const standardError = `${recorded}/standard-error.txt`;
    const expected = fs.existsSync(standardError) ? fs.readFileSync(standardError, 'utf8').split('\n') : [];
    expect(groupErrorsByFile(complaints)).toEqual(
      groupErrorsByFile(expected.filter((line) => line !== '' && !line.startsWith('kafka-dump-log'))),
    );
  });
});

interface ExitResult {
  readonly complaints: readonly string[];
  readonly exitStatus: number;
}

/** Parses the recorded exit status and stderr of `kafka-dump-log`, dropping Java stack traces. */
function parseExitResult(standardError: string | undefined): ExitResult {
  if (standardError === undefined) return { complaints: [], exitStatus: 0 };
  const [status, ...lines] = standardError.split('\n');
  const complaints = lines.filter((line) => line !== '' && !/^(\t|Exception in thread)/.test(line));
  return { complaints, exitStatus: Number(status) };
}

interface DumpResult extends ExitResult {
  readonly text: string;
}

function readExpectedResult(file: string): DumpResult {
  const [text = '', standardError] = fs.readFileSync(file, 'utf8').split('--- standard error, exit status ');
  return { text, ...parseExitResult(standardError) };
}

function toDumpResult({ text, complaints, failure }: RecordingOutput): DumpResult {
  return { text, complaints, exitStatus: failure === undefined ? 0 : 1 };
}

const CORRUPT_FILES = listTextFiles(`${FIXTURES}/corrupt`).map((name) => {
  const [variant = '', , file = ''] = name.split('/');
  return { variant, file: file.slice(0, -'.txt'.length), recorded: `${FIXTURES}/corrupt/${name}` };
});

describe('corrupt files', () => {
  test.each(CORRUPT_FILES)(
    '$variant: matches the output and errors of kafka-dump-log for $file',
    async ({ variant, file, recorded }) => {
      const output = await runDump(`${FIXTURES}/corrupt/${variant}/data`, [`${variant}-0/${file}`]);
      expect(toDumpResult(output)).toEqual(readExpectedResult(recorded));
    },
  );
});

const GOLDENS = `${FIXTURES}/dump-goldens`;

/** Removes the reason from record decoding errors, because its wording differs from Java's. */
function stripReasons(text: string): string {
  return text.replaceAll(/(Could not read record .* due to: ).*/g, '$1');
}

describe("logs written with Kafka's Java classes", () => {
  test.each(listTextFiles(`${GOLDENS}/dump`))('matches kafka-dump-log for %s', async (name) => {
    const file = name.slice(0, -'.txt'.length);
    const output = await runDump(`${GOLDENS}/data`, [file], { decoder: chooseDecoder(file) });
    const actual = toDumpResult(output);
    const expected = readExpectedResult(`${GOLDENS}/dump/${name}`);
    expect({ ...actual, text: stripReasons(actual.text) }).toEqual({
      ...expected,
      text: stripReasons(expected.text),
    });
  });
});

const SEGMENT = '00000000000000000000';
const ODD = 'corrupt/index-odd-size/data/index-odd-size-0/00000000000000000009.index';
const UNSORTED = 'corrupt/timeindex-unsorted/data/timeindex-unsorted-0/00000000000000000009.timeindex';
const FLIPPED = 'corrupt/bit-in-offset/data/bit-in-offset-0/00000000000000000027';
const ROLLED = 'log-dirs/rolled/data/rolled-0';
const ORDERS = `log-dirs/txn-basic/data/orders-2/${SEGMENT}.log`;
const STATE = `log-dirs/txn-basic/data/__transaction_state-15/${SEGMENT}.log`;

describe('options', () => {
  test.each<readonly [string, readonly string[], Partial<DumpOptions>]>([
    ['skip-record-metadata', [ORDERS], { skipRecordMetadata: true }],
    ['skip-record-metadata-decoded', [STATE], { skipRecordMetadata: true, decoder: 'transaction-log' }],
    ['max-bytes', [ORDERS], { maxBytes: 400 }],
    ['max-message-size', [`${ROLLED}/${SEGMENT}.index`], { maxMessageSize: 100 }],
    [
      'index-sanity-check',
      [`${ROLLED}/${SEGMENT}.index`, `${ROLLED}/${SEGMENT}.timeindex`],
      { indexSanityCheck: true },
    ],
    ['index-sanity-check-odd', [ODD], { indexSanityCheck: true }],
    ['index-sanity-check-unsorted', [UNSORTED], { indexSanityCheck: true }],
    ['verify-index-only', [`${FLIPPED}.index`, `${FLIPPED}.timeindex`], { verifyIndexOnly: true }],
    [
      'several-files',
      [
        ...['04', '07', '11', '14'].map((offset) => `${ROLLED}/000000000000000000${offset}.log`),
        'log-dirs/rolled/data/by-time-0/00000000000000000002.log',
        ORDERS,
      ],
      {},
    ],
    [
      'unknown-file',
      ['log-dirs/compacted/data/compact-0/00000000000000000068.log.deleted', `${ROLLED}/${SEGMENT}.index`],
      {},
    ],
  ])('matches kafka-dump-log for %s', async (name, files, options) => {
    const output = await runDump(FIXTURES, files, options, '/tmp/fixtures/');
    expect(toDumpResult(output)).toEqual(readExpectedResult(`${GOLDENS}/options/${name}.txt`));
  });
});

describe('preallocated indexes', () => {
  test.each(['index', 'timeindex'])('ignores the trailing zeros of a .%s file', async (suffix) => {
    const directory = createTestDirectory();
    try {
      copyRecursively(`${FIXTURES}/${ROLLED}`, directory);
      const file = `00000000000000000004.${suffix}`;
      const trimmed = await runDump(directory, [file]);
      fs.appendFileSync(`${directory}/${file}`, Buffer.alloc(12 * 1000));
      expect(toDumpResult(await runDump(directory, [file]))).toEqual(toDumpResult(trimmed));
    } finally {
      removeRecursively(directory);
    }
  });
});

describe('unreadable input', () => {
  test('reports a directory or an unreadable file and continues with the remaining files', async () => {
    const parent = createTestDirectory();
    try {
      const names = ['00000000000000000000.log', '00000000000000000004.log', '00000000000000000007.log'];
      for (const name of names) fs.copyFileSync(`${FIXTURES}/${ROLLED}/${name}`, `${parent}/${name}`);
      removeRecursively(`${parent}/${names[1]}`);
      fs.mkdirSync(`${parent}/${names[1]}`);
      const output = new RecordingOutput();
      const targets = names.map((name) => ({
        shown: name,
        absolute: `${parent}/${name}`,
        directory: parent,
        name,
      }));
      const failingDisk = new FailingDisk(disk);
      failingDisk.fails = (operation, path) =>
        operation === 'open' && path.endsWith(names[0] ?? '') ? 'EACCES' : undefined;
      expect(await dump(failingDisk, targets, DUMP_DEFAULTS, output)).toBe(false);
      expect(output.complaints.slice(0, 2)).toEqual([
        `dump: ${names[0]}: cannot be read: permission denied; check the owner and permissions`,
        `dump: ${names[1]}: cannot be read: it is a directory, not a regular file; move it elsewhere`,
      ]);
      expect(output.text).toContain('baseOffset: 7 ');
    } finally {
      removeRecursively(parent);
    }
  });

  test.each([
    ['a file that is not there', `${ROLLED}/00000000000000000099.log`, 'does not exist'],
    ['a folder', 'log-dirs/rolled', undefined],
    ['a log whose name is no offset', 'records/plain/plain-0.log', 'does not begin with an offset'],
    [
      'an index whose log is gone',
      `${ROLLED}/00000000000000000099.index`,
      '00000000000000000099.log does not exist',
    ],
  ])('reports %s', async (_, file, reason) => {
    const output = await runDump(FIXTURES, [file]);
    if (reason === undefined) expect(output.complaints).toEqual([`Ignoring unknown file ${file}`]);
    else expect(output.failure).toContain(reason);
  });
});

import { appendFileSync, readFileSync, renameSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { FailingDisk } from '../../../../support/fakes/failing-disk.ts';
import { LogHarness } from '../../../../support/log-harness.ts';
import { removeRecursively } from '../../../../support/system/files.ts';

const NOW_MS = 1_796_050_000_000;
const BASE = { topic: 'base', partition: 0 };

let harness: LogHarness;
beforeEach(() => {
  harness = new LogHarness(NOW_MS).copyFixture('log-recovery/intact');
});
afterEach(() => harness.remove());

function file(name: string): string {
  return join(harness.directory, 'base-0', name);
}

function log(base: number): string {
  return file(`${String(base).padStart(20, '0')}.log`);
}

function flip(path: string, at: number, bits: number): void {
  const bytes = readFileSync(path);
  bytes.writeUInt8(bytes.readUInt8(at) ^ bits, at);
  writeFileSync(path, bytes);
}

function crash(): void {
  removeRecursively(join(harness.directory, '.kafka_cleanshutdown'));
  removeRecursively(join(harness.directory, 'recovery-point-offset-checkpoint'));
}

async function withOpenedLog(check: (log: PartitionLog) => void): Promise<void> {
  const manager = await harness.open();
  const found = manager.get(BASE);
  if (found === undefined) throw new Error('base-0 was not opened');
  found.becomeLeader(found.leaderEpoch);
  check(found);
  await manager.close();
}

function segments(found: PartitionLog): number[] {
  return found.segments().map((segment) => segment.baseOffset);
}

const ALL = [0, 9, 18, 27];

interface CorruptionCase {
  readonly corruption: string;
  readonly inflict: () => void;
  /** Log end offset that Kafka 4.3.1 recovers to. */
  readonly logEndOffset: number;
  readonly segments: readonly number[];
}

const CASES: readonly CorruptionCase[] = [
  {
    corruption: 'the last batch is truncated',
    inflict: () => truncateSync(log(27), 225),
    logEndOffset: 28,
    segments: ALL,
  },
  {
    corruption: 'a header is truncated',
    inflict: () => truncateSync(log(27), 180),
    logEndOffset: 28,
    segments: ALL,
  },
  {
    corruption: 'a batch of a middle segment is truncated',
    inflict: () => truncateSync(log(9), 1235),
    logEndOffset: 17,
    segments: [0, 9],
  },
  {
    corruption: 'a bit of the last body is flipped',
    inflict: () => flip(log(27), 255, 0x10),
    logEndOffset: 28,
    segments: ALL,
  },
  {
    corruption: 'a bit of a middle body is flipped',
    inflict: () => flip(log(9), 423, 0x10),
    logEndOffset: 11,
    segments: [0, 9],
  },
  {
    corruption: 'a bit of a checksum is flipped',
    inflict: () => flip(log(27), 193, 0x01),
    logEndOffset: 28,
    segments: ALL,
  },
  {
    corruption: 'a length is far too long',
    inflict: () => flip(log(27), 184, 0x08),
    logEndOffset: 28,
    segments: ALL,
  },
  {
    corruption: 'a length is off by four',
    inflict: () => flip(log(27), 186, 0x04),
    logEndOffset: 28,
    segments: ALL,
  },
  {
    corruption: 'zeros follow the end',
    inflict: () => appendFileSync(log(27), Buffer.alloc(4096)),
    logEndOffset: 29,
    segments: ALL,
  },
  {
    corruption: 'garbage follows the end',
    inflict: () => appendFileSync(log(27), Buffer.alloc(300, 0x5a)),
    logEndOffset: 29,
    segments: ALL,
  },
  {
    corruption: 'the last segment is empty',
    inflict: () => truncateSync(log(27), 0),
    logEndOffset: 27,
    segments: ALL,
  },
  {
    corruption: 'all other files are empty',
    inflict: () => {
      for (const base of ['00', '09', '18', '27']) {
        for (const kind of ['index', 'timeindex']) truncateSync(file(`${'0'.repeat(18)}${base}.${kind}`), 0);
      }
      for (const base of ['09', '18', '27', '29']) truncateSync(file(`${'0'.repeat(18)}${base}.snapshot`), 0);
      truncateSync(file('leader-epoch-checkpoint'), 0);
    },
    logEndOffset: 29,
    segments: ALL,
  },
  {
    corruption: 'a snapshot does not fit its checksum',
    inflict: () => flip(file(`${'0'.repeat(18)}29.snapshot`), 20, 1),
    logEndOffset: 29,
    segments: ALL,
  },
];

describe('recovery after an unclean shutdown', () => {
  test.each(CASES)(
    'when $corruption, the log ends at $logEndOffset',
    async ({ inflict, logEndOffset, segments: bases }) => {
      inflict();
      crash();
      await withOpenedLog((found) => {
        expect(found.logEndOffset).toBe(logEndOffset);
        expect(segments(found)).toEqual(bases);
      });
    },
  );

  test('treats a base offset jump beyond 2^32 as corruption, unlike Kafka', async () => {
    flip(log(27), 178, 0x01);
    crash();
    await withOpenedLog((found) => expect(found.logEndOffset).toBe(28));
  });

  test("fails without truncating if an offset is below the segment's base offset, as in Kafka", async () => {
    const bytes = readFileSync(log(9));
    // Change the second batch's base offset, which the CRC does not cover.
    bytes.writeBigInt64BE(3n, 12 + bytes.readInt32BE(8));
    writeFileSync(log(9), bytes);
    crash();
    await expect(withOpenedLog(() => undefined)).rejects.toThrow(
      /ends at offset 3, below the segment's base offset\. Kafka also fails to start: Split operation is only permitted/,
    );
    expect(readFileSync(log(9))).toEqual(bytes);
  });

  test('emits an event with the truncated size and the reason', async () => {
    truncateSync(log(27), 225);
    crash();
    await withOpenedLog(() => undefined);
    expect(harness.listEvents('log.recovered').filter((event) => event.topic === 'base')).toEqual([
      {
        ...BASE,
        truncatedBytes: 50,
        logEndOffset: 28,
        reason: '00000000000000000027.log: incomplete batch at position 175',
      },
    ]);
  });

  test('does not validate segments below the recovery point', async () => {
    crash();
    writeFileSync(join(harness.directory, 'recovery-point-offset-checkpoint'), '0\n1\nbase 0 18\n');
    flip(log(9), 423, 0x10);
    await withOpenedLog((found) => expect(found.logEndOffset).toBe(29));
  });

  test('restarts an empty log at the log start offset if the log ends below it', async () => {
    crash();
    writeFileSync(join(harness.directory, 'log-start-offset-checkpoint'), '0\n1\nbase 0 100\n');
    await withOpenedLog((found) => {
      expect([found.logStartOffset, found.logEndOffset]).toEqual([100, 100]);
      expect(segments(found)).toEqual([100]);
    });
  });
});

describe('loading after a clean shutdown', () => {
  test('rebuilds a missing offset index', async () => {
    const path = file(`${'0'.repeat(18)}09.index`);
    removeRecursively(path);
    await withOpenedLog((found) => {
      expect(found.logEndOffset).toBe(29);
      expect(
        found.read({ offset: 15, maxBytes: 1, isolation: 'log-end', minOneBatch: true }).records.length,
      ).toBeGreaterThan(0);
    });
    expect(readFileSync(path)).toBeDefined();
  });

  test('recreates a missing time index', async () => {
    removeRecursively(file(`${'0'.repeat(18)}09.timeindex`));
    await withOpenedLog((found) =>
      expect(found.segments()[1]?.files.map((entry) => entry.kind)).toContain('timeindex'),
    );
  });

  test('rebuilds a transaction index that is inconsistent with its segment', async () => {
    const path = file(`${'0'.repeat(18)}09.txnindex`);
    const original = readFileSync(path);
    const wrong = Buffer.from(original);
    wrong.writeBigInt64BE(3n, 18);
    writeFileSync(path, wrong);
    await withOpenedLog(() => undefined);
    expect(readFileSync(path).equals(original)).toBe(true);
  });

  test('recovers a truncated last segment, where Kafka would fall back to its base offset', async () => {
    truncateSync(log(27), 225);
    await withOpenedLog((found) => expect(found.logEndOffset).toBe(28));
    expect(harness.listEvents('log.recovered')).toHaveLength(1);
  });

  test('truncates trailing zeros, where Kafka would fail to start', async () => {
    appendFileSync(log(27), Buffer.alloc(4096));
    await withOpenedLog((found) => expect(found.logEndOffset).toBe(29));
    expect(readFileSync(log(27))).toHaveLength(350);
  });

  test.each([
    ['of an entry that begins at the log end', '0\n1\n7 29\n', 7],
    ['of the last batch, where the checkpoint is lost', '0\n0\n', 0],
  ])('uses the leader epoch %s', async (_, checkpoint, expected) => {
    writeFileSync(file('leader-epoch-checkpoint'), checkpoint);
    await withOpenedLog((found) => expect(found.leaderEpoch).toBe(expected));
  });

  test('falls back to an older producer snapshot if the latest is corrupt', async () => {
    flip(file(`${'0'.repeat(18)}29.snapshot`), 20, 1);
    const before = new LogHarness(NOW_MS).copyFixture('log-recovery/intact');
    const healthy = await before.open();
    const expected = healthy.get(BASE)?.activeProducers();
    await healthy.close();
    before.remove();
    await withOpenedLog((found) => expect(found.activeProducers()).toEqual(expected));
  });
});

describe('cleanup of interrupted operations', () => {
  test('removes .deleted and .cleaned files', async () => {
    writeFileSync(file(`${'0'.repeat(20)}.log.deleted`), 'x');
    writeFileSync(file(`${'0'.repeat(20)}.log.cleaned`), 'x');
    await withOpenedLog((found) => expect(found.logEndOffset).toBe(29));
    expect(() => readFileSync(file(`${'0'.repeat(20)}.log.deleted`))).toThrow();
    expect(() => readFileSync(file(`${'0'.repeat(20)}.log.cleaned`))).toThrow();
  });

  test('removes an index without a log file', async () => {
    writeFileSync(file(`${'0'.repeat(18)}05.index`), 'x');
    await withOpenedLog((found) => expect(segments(found)).toEqual(ALL));
    expect(() => readFileSync(file(`${'0'.repeat(18)}05.index`))).toThrow();
  });

  test('replaces the segments covered by a .swap file', async () => {
    // Concatenating segments 9 and 18 equals a compaction that removes no records.
    const merged = Buffer.concat([readFileSync(log(9)), readFileSync(log(18))]);
    writeFileSync(`${log(9)}.swap`, merged);
    renameSync(file(`${'0'.repeat(18)}09.index`), file(`${'0'.repeat(18)}09.index.swap`));
    crash();
    await withOpenedLog((found) => {
      expect(segments(found)).toEqual([0, 9, 27]);
      expect(found.logEndOffset).toBe(29);
    });
  });

  test.each(['an orderly stop', 'a crash'])(
    'completes a swap that has no index files after %s',
    async (how) => {
      writeFileSync(`${log(9)}.swap`, readFileSync(log(9)));
      if (how === 'a crash') crash();
      await withOpenedLog((found) => {
        expect(segments(found)).toEqual(ALL);
        expect(found.logEndOffset).toBe(29);
      });
      expect(() => readFileSync(`${log(9)}.swap`)).toThrow();
    },
  );

  test('discards a .swap file that follows an unfinished .cleaned file', async () => {
    writeFileSync(`${log(9)}.cleaned`, 'x');
    writeFileSync(`${log(18)}.swap`, 'x');
    await withOpenedLog((found) => expect(segments(found)).toEqual(ALL));
  });
});

test.each([
  ['empty', ''],
  ['filled with zeros', '\0'.repeat(8)],
])('rebuilds a leader epoch checkpoint that a power loss left %s from all segments', async (_, contents) => {
  removeRecursively(join(harness.directory, '.kafka_cleanshutdown'));
  writeFileSync(file('leader-epoch-checkpoint'), contents);
  await withOpenedLog(() => undefined);
  expect(readFileSync(file('leader-epoch-checkpoint'), 'utf8')).toBe('0\n1\n0 0\n');
});

test('fsyncs segments recovered after a crash before the recovery point passes them', async () => {
  const synced: string[] = [];
  const disk = new FailingDisk(harness.disk);
  disk.fails = (operation, path) => void (operation === 'sync' && synced.push(join(path)));
  harness.disk = disk;
  crash();
  await withOpenedLog(() => undefined);
  expect(synced).toContain(log(0));
});

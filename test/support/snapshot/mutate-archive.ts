/** Structure-aware mutations of the entries of a snapshot archive. Most keep an entry valid enough to be used. */
import type { Random } from '#core/base/random.ts';
import { crc32c } from '#core/protocol/records/checksum.ts';
import { type Entries, getLines, setLines } from './edit-archive.ts';

/** Numbers at the limits of Kafka's types, of `Date` and of exact arithmetic. */
export const NUMBERS = [
  0,
  -1,
  1,
  -2,
  0.5,
  32_767,
  2 ** 31,
  -(2 ** 31),
  2 ** 53 - 1,
  8.64e15,
  -8.64e15,
  1e308,
];
/** Strings that are empty, long, malformed or special to JavaScript, paths or markup. */
export const STRINGS = [
  '',
  '__proto__',
  'constructor',
  '../..',
  '<b>{x}\u001b[2J',
  '\ud800',
  '-1',
  'x'.repeat(30_000),
];
const OTHER_TYPES = [
  null,
  true,
  7,
  'text',
  [],
  {},
  [null],
  [[]],
  JSON.parse('['.repeat(40) + ']'.repeat(40)),
];
/** Values at the limits of a 32-bit field. */
export const INT32S = [0, -1, 1, 0x7fff_ffff, -0x8000_0000, 0x00ff_ffff];
const TIMELINE = 'timeline.ndjson';
/** Positions in a record batch. */
const BATCH = { length: 8, body: 12, crc: 17, attributes: 21 };
/** The sizes of the headers in a pcap file, and the position of the length in a record header. */
const PCAP = { fileHeader: 24, recordHeader: 16, length: 8, packetHeaders: 54 };

type Container = { [key: string]: unknown };

/** Returns a random item. */
export function pick<T>(random: Random, items: readonly T[]): T {
  return items[random.nextInt(items.length)] as T;
}

/** Returns the container and key of every value below `value`. */
export function listSlots(value: unknown): (readonly [Container, string])[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => [
    [value as Container, key] as const,
    ...listSlots(child),
  ]);
}

function createReplacement(random: Random, value: unknown): unknown {
  if (random.nextInt(5) === 0) return pick(random, [undefined, ...OTHER_TYPES]);
  if (typeof value === 'number') return pick(random, [value + 1, value - 1, ...NUMBERS]);
  if (typeof value === 'boolean') return !value;
  if (Array.isArray(value)) return pick(random, [[], [...value, ...value], value.slice(1)]);
  return pick(random, STRINGS);
}

function mutateJson(random: Random, text: string): string {
  const root = { value: JSON.parse(text) as unknown };
  const [container, key] = pick(random, listSlots(root));
  container[key] = createReplacement(random, container[key]);
  return JSON.stringify(root.value ?? null);
}

/** Replaces one value of a JSON entry. */
export function mutateDocument(random: Random, entries: Entries, name: string): void {
  entries.set(name, Buffer.from(mutateJson(random, String(entries.get(name) ?? '{}'))));
}

function mutateLines(random: Random, entries: Entries, name: string): void {
  const oneIn = pick(random, [1, 3, 20]);
  const mutate = (line: string) => (random.nextInt(oneIn) === 0 ? mutateJson(random, line) : line);
  setLines(entries, name, getLines(entries, name).map(mutate));
}

/** Drops, repeats and reorders events, and renumbers them so that they are accepted. */
function shuffleEvents(random: Random, entries: Entries): void {
  const lines = getLines(entries, TIMELINE);
  const shuffled = lines.flatMap((line) => pick(random, [[], [line], [line, line], [pick(random, lines)]]));
  setLines(
    entries,
    TIMELINE,
    shuffled.map((line, index) => line.replace(/"seq":\d+/, `"seq":${index + 1}`)),
  );
}

/** Overwrites one byte or one 32-bit field. */
function mutateBytes(random: Random, bytes: Buffer): void {
  if (bytes.length < 4) return;
  const position = random.nextInt(bytes.length - 3);
  if (random.nextInt(2) === 0) bytes[position] = random.nextInt(256);
  else bytes.writeInt32BE(pick(random, INT32S), position);
}

/** Changes the Kafka frames inside the packets of the capture. */
export function mutateFrames(random: Random, entries: Entries): void {
  const bytes = Buffer.from(entries.get('frames.pcap') ?? []);
  for (let at = PCAP.fileHeader; at + PCAP.recordHeader <= bytes.length;) {
    const start = at + PCAP.recordHeader;
    at = start + bytes.readUInt32LE(at + PCAP.length);
    if (random.nextInt(3) === 0) mutateBytes(random, bytes.subarray(start + PCAP.packetHeaders, at));
  }
  entries.set('frames.pcap', bytes);
}

/** Returns copies of a segment's batches after `edit`, with recomputed CRCs. */
export function editBatches(segment: Buffer, edit: (batch: Buffer) => void): Buffer[] {
  const batches: Buffer[] = [];
  for (let at = 0; at < segment.length;) {
    const batch = Buffer.from(
      segment.subarray(at, at + BATCH.body + segment.readUInt32BE(at + BATCH.length)),
    );
    edit(batch);
    batch.writeUInt32BE(crc32c(batch.subarray(BATCH.attributes)) >>> 0, BATCH.crc);
    batches.push(batch);
    at += batch.length;
  }
  return batches;
}

function mutateBatches(random: Random, entries: Entries): void {
  const name = pick(
    random,
    [...entries.keys()].filter((key) => key.endsWith('.log')),
  );
  const batches = editBatches(entries.get(name) ?? Buffer.alloc(0), (batch) => {
    if (random.nextInt(2) === 0) mutateBytes(random, batch.subarray(BATCH.attributes));
  });
  entries.set(name, Buffer.concat(batches));
}

/** Corrupts, truncates or removes an entry, or replaces it with a directory. */
function corruptEntry(random: Random, entries: Entries): void {
  const [name, original] = pick(random, [...entries]);
  const bytes = Buffer.from(original);
  mutateBytes(random, bytes);
  entries.delete(name);
  const replacement = pick(random, [
    [name, bytes],
    [name, bytes.subarray(0, random.nextInt(bytes.length + 1))],
    [`${name}/entry`, bytes],
    null,
  ] as const);
  if (replacement !== null) entries.set(replacement[0], replacement[1]);
}

const MUTATIONS: readonly ((random: Random, entries: Entries) => void)[] = [
  (random, entries) => mutateDocument(random, entries, 'pack.json'),
  (random, entries) => mutateDocument(random, entries, 'scenario.json'),
  (random, entries) => mutateLines(random, entries, 'verdicts.ndjson'),
  (random, entries) => mutateLines(random, entries, TIMELINE),
  (random, entries) => mutateDocument(random, entries, 'story.json'),
  (random, entries) => mutateLines(random, entries, 'baseline.ndjson'),
  shuffleEvents,
  mutateFrames,
  mutateBatches,
  // Last, because the others need well-formed entries.
  corruptEntry,
];

/** Returns a copy of `original` with one to three kinds of mutation. */
export function mutateArchive(random: Random, original: Entries): Entries {
  const entries = new Map(original);
  const chosen = Array.from({ length: 3 }, () => pick(random, MUTATIONS));
  for (const mutate of MUTATIONS) if (chosen.includes(mutate)) mutate(random, entries);
  return entries;
}

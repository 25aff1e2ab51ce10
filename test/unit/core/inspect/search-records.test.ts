import avro from 'avsc';
import { expect, test } from 'vitest';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { inspect, searchFiles } from '#core/inspect/inspect.ts';
import { createAvroDecoder } from '#core/inspect/payload/avro-decoder.ts';
import { decodePayload } from '#core/inspect/payload/decode-payload.ts';
import { renderPartition, renderSearch } from '#core/inspect/render-text.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { fixturePath } from '../../../support/system/files.ts';

const { disk, clock } = createNodePlatform();

function search(fixture: string, text: string, matchesMax = 10_000, signal?: AbortSignal) {
  const path = fixturePath(fixture);
  return searchFiles(disk, { path, text, matchesMax, select: (all) => all }, new Task({ clock, signal }));
}

async function render(fixture: string): Promise<string> {
  let text = '';
  for await (const report of inspect(disk, fixturePath(`kafka-directories/${fixture}`), undefined, {
    decodesPayloads: true,
  }))
    text += [...renderPartition(report)].join('\n');
  return text;
}

test.each(['txn-basic', 'plain', 'old-formats', 'delete-records'])(
  'finds the readable records of %s by any field, with their status',
  async (name) => {
    const fixture = `log-dirs/${name}/data`;
    expect.hasAssertions();
    for await (const { topic, partition, records, logStartOffset } of inspect(disk, fixturePath(fixture))) {
      for (const { offset, verdict, key, value, headers } of records.slice(0, 12)) {
        const text = [headers[0]?.[0], value, key].find((field) => field && !/^0x|…$/.test(field));
        if (!text) continue;
        const { matches } = await search(fixture, text.toUpperCase());
        const match = matches.find(
          (found) => found.topic === topic && found.partition === partition && found.offset === offset,
        );
        expect(match?.verdict, text).toBe(offset < logStartOffset ? undefined : verdict);
      }
    }
  },
);

test('reads on to the marker after reaching the limit', async () => {
  const fixture = 'log-dirs/txn-basic/data/orders-0';
  const all = await search(fixture, 'abort');
  expect(all.isTruncated).toBe(false);
  expect(await search(fixture, 'abort', 1)).toEqual({
    matches: [{ ...all.matches[0], verdict: 'aborted' }],
    isTruncated: true,
    failures: [],
  });
});

test('treats the text literally and can be cancelled', async () => {
  expect((await search('log-dirs/txn-basic/data', 'a.*')).matches).toEqual([]);
  await expect(search('log-dirs/txn-basic/data', 'a', 1, AbortSignal.abort())).rejects.toThrow(
    TaskCancelledError,
  );
});

test.each([
  ['framed-values', 'schema id 7: {"ferry":"Heron","cars":120}'],
  ['framed-values', 'value CompleteCommit {"producerId":'],
  ['framed-values/crossings-0', 'schema id 7: 0x00000000070a'],
  ['kraft-metadata', 'ConfigRecord: {"resourceType":2,"resourceName":"berths"'],
  ['kraft-metadata', 'value RegisterBrokerRecord'],
  ['kraft-metadata', 'control-LEADER_CHANGE\n'],
  ['kraft-metadata/bootstrap.checkpoint', 'FeatureLevelRecord: {"name":"metadata.version"'],
])('inspect %s prints %s', async (fixture, expected) => {
  expect(await render(fixture)).toContain(expected);
});

test.each([
  [null, 'null'],
  ['null', '"null"'],
  ['', '""'],
])('inspect prints the content %j as %s', async (key, printed) => {
  const fixture = 'log-dirs/txn-basic/data/orders-0';
  expect.assertions(2);
  for await (const report of inspect(disk, fixturePath(fixture))) {
    const records = report.records.map((record) => ({ ...record, key, value: key }));
    expect([...renderPartition({ ...report, records })].join('\n')).toContain(
      ` key ${printed} value ${printed}\n`,
    );
  }
  const found = await search(fixture, 'abort');
  const matches = found.matches.map((match) => ({ ...match, key }));
  expect(renderSearch({ ...found, matches })).toContain(` key ${printed}, in `);
});

test.each([
  [1_764_499_320_900, '2025-11-30T10:42:00.900Z'],
  [-1, 'time unknown'],
  [9e15, '9000000000000000 ms'],
])('inspect prints the timestamp %d of a record or marker as %s', async (timestamp, printed) => {
  expect.assertions(2);
  for await (const report of inspect(disk, fixturePath('log-dirs/txn-basic/data/orders-0'))) {
    const records = report.records.map((record) => ({ ...record, timestamp }));
    for (const status of ['committed', 'marker-commit'])
      expect([...renderPartition({ ...report, records })].join('\n')).toMatch(
        new RegExp(`\\d  ${printed} +${status} `),
      );
  }
});

test('does not mistake a serialised long for schema registry framing', () => {
  expect(decodePayload(Buffer.from('0000019b00000001', 'hex'), { topic: 'times' })).toBeUndefined();
});

test('decodes Avro unions, collections, references and large longs', () => {
  const kind = '{"type":"enum","name":"n.Kind","symbols":["A","B"]}';
  const schema = `{"type":"record","name":"R","namespace":"n","fields":[{"name":"next","type":["null","R"],"default":null},
    {"name":"items","type":{"type":"map","values":{"type":"array","items":"Kind"}}},{"name":"id","type":["null","long"]}]}`;
  const value = { next: { next: null, items: {}, id: 5 }, items: { a: ['B'] }, id: null };
  const bytes = avro.Type.forSchema(JSON.parse(schema.replace('"Kind"', kind))).toBuffer(value);
  expect(JSON.parse(createAvroDecoder(schema, [kind])(bytes))).toEqual(value);
  expect(createAvroDecoder('"long"', [])(Buffer.from('feffffffffffffffff01', 'hex'))).toBe(
    '"9223372036854775807"',
  );
});

test('rejects an Avro array that claims two billion items', () => {
  const decode = createAvroDecoder('{"type":"array","items":"null"}', []);
  expect(() => decode(Buffer.from('feffffff0f00', 'hex'))).toThrow('too many');
});

const toAvroLongs = (...values: readonly number[]): Buffer =>
  Buffer.concat(values.map((value) => avro.Type.forSchema('long').toBuffer(value)));
const toRecordSchema = (...fields: readonly (readonly [string, unknown])[]) => ({
  type: 'record',
  name: 'R',
  fields: fields.map(([name, type]) => ({ name, type })),
});

test.each([
  ['items that take no bytes', { type: 'array', items: 'null' }, [99_000, 0], 'too many Avro values'],
  [
    'a long field name',
    { type: 'array', items: toRecordSchema(['a'.repeat(5_000), 'null']) },
    [100, 0],
    'too long',
  ],
  [
    'nested arrays that each claim millions of items',
    toRecordSchema(['a', { type: 'array', items: 'R' }]),
    Array<number>(100).fill(30_000_000),
    'too many Avro values',
  ],
  [
    'a schema with too many fields',
    toRecordSchema(...Array.from({ length: 10_001 }, (_, i) => [`a${i}`, 'null'] as const)),
    [],
    'too many Avro types',
  ],
])('rejects an Avro value that expands through %s', (_, schema, longs, reason) => {
  expect(() => createAvroDecoder(JSON.stringify(schema), [])(toAvroLongs(...longs))).toThrow(reason);
});

test('stops compiling Avro schemas when their text exceeds the budget', () => {
  const budget = { typesLeft: 100, charactersLeft: 10 };
  createAvroDecoder('"null"', [], budget);
  expect(() => createAvroDecoder('"null"', [], budget)).toThrow('too much');
});

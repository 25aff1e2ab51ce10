import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type ReadOptions, readRecords } from '#core/lab-api/records/read-records.ts';
import type { RecordData } from '#core/lab-api/records/record-list.ts';
import {
  dumpAkhq,
  dumpConsole,
  dumpConsoleCsv,
  dumpKafkaUi,
  dumpKcat,
  type StoredPart,
  type StoredRecord,
  toBytes,
} from '../../../support/topic-dumps.ts';

const CSV = { fileName: 'messages.csv' };
const START_MS = Date.UTC(2027, 0, 5);
const BINARY = Buffer.of(0x08, 0x96, 0x01, 0xff);
const AVRO: StoredPart = {
  bytes: Buffer.from('\0\0\0\0\x07\x06tea\x04'),
  decoded: '{"item":"tea","qty":2}',
  encoding: 'avro',
  schemaId: 7,
};
const XML: StoredPart = {
  bytes: Buffer.from('<a>1</a>'),
  decoded: '{"a":"1"}',
  encoding: 'xml',
  schemaId: 0,
};

/** Returns records that were written one second apart, by default to one partition from offset 8. */
function store(...records: Partial<StoredRecord>[]): StoredRecord[] {
  return records.map((record, index) => ({
    ...{ partition: 0, offset: 8 + index, timestamp: START_MS + index * 1000 },
    ...{ key: `ORD-${index}`, value: 'paid', headers: [], ...record },
  }));
}

function expectSameBytes(text: string, stored: readonly StoredRecord[], options?: ReadOptions): void {
  const toHex = (data: RecordData) =>
    (typeof data === 'object' ? data && Buffer.from(data.base64, 'base64') : Buffer.from(data))?.toString(
      'hex',
    );
  expect(
    readRecords(text, options).records.map(({ key, value, headers }) => [
      ...[toHex(key), toHex(value)],
      ...headers.flatMap((header) => [header.key, toHex(header.value)]),
    ]),
  ).toEqual(
    stored.map(({ key, value, headers }) => [
      ...[key, value].map((part) => toBytes(part)?.toString('hex')),
      ...headers.flatMap(([name, bytes]) => [name, toBytes(bytes)?.toString('hex')]),
    ]),
  );
}

describe('the bytes of a dump', () => {
  const ORDINARY = store(
    { value: '{"item":"녹차 \\"A\\"","amount":39000,"tags":["a, b"]}', headers: [['trace-id', '4bf9']] },
    { key: '42', value: '-5', headers: [['quoted', '"x"']] },
    { key: '"quoted"', value: 'null', headers: [['empty', '']] },
    { key: null, value: '' },
  );
  const WITH_TOMBSTONE = store(...ORDINARY, { value: null });

  test.each([
    ['kcat', dumpKcat(WITH_TOMBSTONE), 'topic,partition,offset,tstype,ts,broker'],
    ['Kafka UI', dumpKafkaUi(WITH_TOMBSTONE, 'json'), 'Offset,Partition,Timestamp'],
    ['AKHQ', dumpAkhq(WITH_TOMBSTONE), 'partition,offset,timestamp,keySchemaId,valueSchemaId'],
    ['Console', dumpConsole(WITH_TOMBSTONE), 'partitionID,offset,timestamp,compression,isTransactional'],
  ])('reads text records from %s', (_, text, ignored) => {
    expectSameBytes(text, WITH_TOMBSTONE);
    expect(String(readRecords(text).ignoredFields)).toBe(ignored);
  });

  test('reads the tables of Kafka UI and Console', () => {
    expectSameBytes(dumpKafkaUi(ORDINARY, 'csv'), ORDINARY, CSV);
    const plain = store({}, { key: null, value: '{"qty":2}' });
    expectSameBytes(dumpConsoleCsv(plain), plain, CSV);
  });

  test('reads a record whose null value is omitted', () => {
    expect(readRecords('{"Offset":2,"Key":"k","Partition":7}').records).toEqual([
      { key: 'k', value: null, headers: [] },
    ]);
  });

  test('reads a number that AKHQ takes for a schema ID, and leaves undecoded', () => {
    const stored = store({ key: Buffer.of(0, 0, 0, 0, 1, 0, 0, 42) });
    expectSameBytes(dumpAkhq(stored), stored);
  });

  const CHANGED: [string, Partial<StoredRecord>, string][] = [
    ['leading zeros', { key: '00042' }, 'key at offset 9.*is 5, but the file has 2'],
    ['a large value', { value: 'x'.repeat(30_000) }, 'value at offset 9.*is 30000, but the file has 0'],
    ['spaces in JSON', { value: '{"qty": 2}' }, 'value at offset 9.*is 10, but the file has 9'],
    [
      'changes that cancel out',
      { value: '{"id":9007199254740993,"price":10.0}' },
      'it has "9007199254740993"',
    ],
    ['numbered fields', { value: '{"2":"b","1":"a"}' }, 'it has "1":'],
    ['XML', { value: XML }, 'decoded as xml'],
    ['Avro', { value: AVRO }, 'schema ID 7'],
    ['binary', { value: BINARY }, 'decoded as binary'],
  ];

  test.each(CHANGED)('rejects %s from Console without raw data', (_, record, cause) => {
    const read = () => readRecords(dumpConsole(store({}, record)));
    expect(read).toThrow(new RegExp(`^Line 24: .*${cause}.*Include raw data`));
  });

  test.each([true, false])('reads all of them with raw data (sizes: %s)', (hasSizes) => {
    const stored = store(...WITH_TOMBSTONE, { value: '\ufeffa' }, ...CHANGED.map(([, record]) => record)).map(
      (record, offset) => ({ ...record, offset }),
    );
    const text = dumpConsole(stored, { hasRawData: true, hasSizes });
    expectSameBytes(text, stored);
    expect(readRecords(text).records[0]?.key).toBe('ORD-0');
  });

  const raw = (record: Partial<StoredRecord>) => dumpConsole(store(record), { hasRawData: true });

  test.each<[string, string, string, ReadOptions?]>([
    ['Avro from AKHQ', dumpAkhq(store({ value: AVRO })), 'value at offset 8 of partition 0.*schema ID 7'],
    ['an Avro key from AKHQ', dumpAkhq(store({ key: AVRO })), 'key at offset 8.*schema ID 7'],
    ['Avro from kcat', dumpKcat(store({ value: AVRO })), 'schema ID 7'],
    ['binary from AKHQ', dumpAkhq(store({ value: BINARY })), 'U\\+FFFD'],
    ['binary from Kafka UI', dumpKafkaUi(store({ key: BINARY }), 'csv'), 'U\\+FFFD', CSV],
    ['a binary header', raw({ headers: [['span', BINARY]] }), 'header "span" at offset 8.*U\\+FFFD'],
    ['empty raw data', raw({}).replace(btoa('paid'), ''), 'is 4, but the file has 0'],
    ['Console without sizes', dumpConsole(store({}), { hasSizes: false }), 'decoded as text'],
    ['commas in Console’s table', dumpConsoleCsv(store({ value: '{"a":1,"b":2}' })), 'semicolons', CSV],
    ['a zero in Console’s table', dumpConsoleCsv(store({ key: '0' })), 'is 1, but the file has 0', CSV],
  ])('rejects %s', (_, text, cause, options) => {
    expect(() => readRecords(text, options)).toThrow(new RegExp(cause));
  });
});

describe('the order of a dump', () => {
  test.each(['json', 'csv'] as const)('reads Kafka UI’s newest-first %s from its oldest record', (format) => {
    const stored = store(...[0, 1, 1, 2, 0, 1, 0].map((partition) => ({ partition, key: `k-${partition}` })));
    const records = stored.map((record, index) => ({ ...record, value: `v-${index}` }));
    const [text, options] = [dumpKafkaUi(records, format), { fileName: `messages.${format}` }];
    expectSameBytes(text, records, options);
    expect(readRecords(text, options).isReordered).toBe(true);
    expect(readRecords(dumpKcat(records)).isReordered).toBe(false);
  });

  test('orders each partition by offset, whatever the timestamps are', async () => {
    const record = fc.record({ partition: fc.nat(2), offset: fc.nat(200), timestamp: fc.nat(3) });
    await fc.assert(
      fc.property(fc.array(record, { minLength: 1 }), (places) => {
        const stored = places.map((each) => ({ ...each, key: `${each.partition}`, value: `${each.offset}` }));
        const { records } = readRecords(dumpAkhq(store(...stored)));
        for (const key of ['0', '1', '2'])
          expect(records.flatMap((each) => (each.key === key ? Number(each.value) : []))).toEqual(
            stored.flatMap((each) => (each.key === key ? each.offset : [])).sort((a, b) => a - b),
          );
      }),
      { seed: 1 },
    );
  });

  test.each(['', 'n/a'])('rejects the offset %j, which leaves the order unknown', (offset) => {
    const text = dumpKafkaUi(store({}, {}), 'csv').replace('"9"', `"${offset}"`);
    expect(() => readRecords(text, CSV)).toThrow('Line 2: The offset is not a whole number');
  });

  test('leaves a record without an offset in its place', () => {
    const text = `{"key":"k","value":"b","offset":10}\n{"key":"k","value":"a","offset":9}
      {"key":"k","value":"c","timestamp":2}\n{"key":"k","value":"d","timestamp":1}`;
    expect(readRecords(text).records.map(({ value }) => value)).toEqual(['a', 'b', 'c', 'd']);
  });
});

describe('a key and a value with a timestamp or an offset', () => {
  const SENSORS = 'timestamp,key,value\n10:00,s-1,21.5\n10:01,,19.0';

  test.each(['timestamp', 'offset'])('reads a record that only has a %s', (name) => {
    expect(readRecords(`{"key":"k","value":"v","${name}":7}`)).toMatchObject({
      records: [{ key: 'k', value: 'v' }],
      ignoredFields: [name],
    });
  });

  test('reads a row without a key', () => {
    expect(readRecords(SENSORS, CSV).records).toMatchObject([{ key: 's-1' }, { key: null, value: '19.0' }]);
  });

  test('sends whole rows and objects if a key field is given, unless they have offsets', () => {
    const value = '{"timestamp":"10:00","key":"s-1","value":"21.5"}';
    const keyField = 'key';
    expect(readRecords(SENSORS, { ...CSV, keyField }).records[0]).toMatchObject({ key: 's-1', value });
    expect(readRecords(`${value}\n${value}`, { keyField }).records[0]).toMatchObject({ key: 's-1', value });
    expect(readRecords(dumpKafkaUi(store({}), 'csv'), { ...CSV, keyField }).reading.form).toBe(
      'tableRecords',
    );
  });

  test.each([
    '{"partition":"north","offset":3,"value":9,"unit":"mm"}',
    '{"timestamp":1,"value":21.5}',
    '{"key":"k","timestamp":1,"value":21.5,"unit":"mm"}',
    '{"partition":1,"offset":3}',
  ])('leaves %s a value', (value) =>
    expect(readRecords(value).records).toMatchObject([{ key: null, value }]),
  );
});

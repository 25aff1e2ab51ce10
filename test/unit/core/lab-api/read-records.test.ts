import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatRecords } from '#core/lab-api/records/format-records.ts';
import { decodeRecordsFile, type ReadOptions, readRecords } from '#core/lab-api/records/read-records.ts';
import { LIST_BYTES_MAX, LIST_RECORDS_MAX, type ListRecord } from '#core/lab-api/records/record-list.ts';

const ORDERS = [
  '{"meta":{"id":"e-1"},"orderId":9007199254740993,"customer":"김서연","amount":38000.50,"2":"b","1":"a"}',
  '{"meta":{"id":"e-2"}, "orderId": "ORD-2", "customer": "\\"],{", "amount": 1e3}',
] as const;
const CSV = { fileName: 'orders.CSV' };

const readPairs = (text: string, options?: ReadOptions) =>
  readRecords(text, options).records.map(({ key, value }) => [key, value]);

describe('JSON values', () => {
  test.each([
    ['lines', ORDERS.join('\n')],
    ['CRLF and empty lines', `\r\n${ORDERS.join('\r\n \r\n')}\r\n`],
    ['an array', `[${ORDERS.join(',')}]`],
    ['an array on several lines', `\n[\n  ${ORDERS.join(',\n  ')}\n]\n`],
    ['lines copied out of an array', `${ORDERS.join(',\n')},`],
  ])('keeps the text of %s', (_, text) => {
    expect(readPairs(text)).toEqual(ORDERS.map((order) => [null, order]));
  });

  test('reads the elements of an array between comments', () => {
    expect(readPairs(`// Orders\n[${ORDERS.join()}] // end`, { fileName: 'a.json' })).toHaveLength(2);
  });

  test('takes the key from a field, also inside an envelope', () => {
    const text = ORDERS.join('\n');
    const getKeys = (keyField: string) => readPairs(text, { keyField }).map(([key]) => key);
    expect(readRecords(text).keyFields).toEqual(['orderId', 'customer', 'amount', '2', '1', 'meta.id']);
    expect(getKeys('orderId')).toEqual(['9007199254740993', 'ORD-2']);
    expect(getKeys('meta.id')).toEqual(['e-1', 'e-2']);
  });

  test('reads an object with a value and another field as a value', () => {
    const reading = '{"sensor":"t-1","value":21.5}';
    expect(readPairs(reading)).toEqual([[null, reading]]);
  });

  test('reads each array of several as one value, and survives deep nesting', () => {
    const deep = `${'['.repeat(100_000)}${']'.repeat(100_000)}`;
    expect(readPairs(`["a",1]\n${deep}`)).toEqual([
      [null, '["a",1]'],
      [null, deep],
    ]);
  });
});

describe('records', () => {
  test('reads every field, and sends other JSON as its text', () => {
    const text = `{"key":7,"value":${ORDERS[0]},"topic":"audit","partition":2,"headers":{"a":"1","a":null}}
      {"value":{"base64":"AAE="},"headers":[{"key":"b","value":"2"}]}
      {"key":"k","value":null}`;
    const headers = [
      { key: 'a', value: '1' },
      { key: 'a', value: null },
    ];
    expect(readRecords(text).records).toEqual([
      { key: '7', value: ORDERS[0], topic: 'audit', partition: 2, headers },
      { key: null, value: { base64: 'AAE=' }, headers: [{ key: 'b', value: '2' }] },
      { key: 'k', value: null, headers: [] },
    ]);
  });

  test('reads a table with a value column', () => {
    const text = 'Key,Value,Topic,Partition\nk,"a,""b""\r\nc",audit,1\n,,,0\n';
    expect(readRecords(text, CSV).records).toEqual([
      { key: 'k', value: 'a,"b"\r\nc', topic: 'audit', partition: 1, headers: [] },
      { key: null, value: '', partition: 0, headers: [] },
    ]);
  });
});

describe('tables', () => {
  test.each([
    ['commas', 'id,이름,2,1\n007,김서연,"1,5",\n'],
    ['semicolons and a decimal comma', 'id;이름;2;1\r\n007;김서연;1,5;\r\n'],
    ['tabs and mixed line endings', 'id\t이름\t2\t1\r\n007\t김서연\t1,5\t\n'],
    ['empty rows and columns', '\n,,,,,\nid,이름,2,1,,\n\n007,김서연,"1,5",,,\n,,,,,\n'],
  ])('turns a row with %s into an object of strings', (_, text) => {
    expect(readPairs(text, { ...CSV, keyField: 'id', hasHeader: true })).toEqual([
      ['007', '{"id":"007","이름":"김서연","2":"1,5","1":""}'],
    ]);
  });
});

test.each(['\r\n', '\n', '\r'])(
  'reads inch marks and quoted cells in a table whose lines end with %j',
  (end) => {
    const text = ['key,value', '1a,27" monitor', '2a,cable', '3a,"a,b"', '4a,32"', ''].join(end);
    expect(readPairs(text, CSV).map(([, value]) => value)).toEqual(['27" monitor', 'cable', 'a,b', '32"']);
  },
);

test('reads a table without a header', () => {
  const options = { ...CSV, hasHeader: false };
  expect(readPairs('k-1\t{"a":1,"b":2,"c":3}\nk-2\t', options)).toEqual([
    ['k-1', '{"a":1,"b":2,"c":3}'],
    ['k-2', ''],
  ]);
  expect(readPairs('7,Mina,Seoul', { ...options, keyField: '1' })).toEqual([
    ['7', '{"1":"7","2":"Mina","3":"Seoul"}'],
  ]);
});

test.each([
  ['orders.xlsx', [0x50, 0x4b, 3, 4, 0], 'workbook'],
  ['orders.jsonl.gz', [0x1f, 0x8b, 8, 0], 'compressed'],
])('names what %s is', (name, bytes, message) => {
  expect(() => decodeRecordsFile(Uint8Array.from(bytes), name)).toThrow(message);
});

test('ignores the letter case of a key field, unless that is ambiguous', () => {
  expect(readRecords('ID,name\n7,Mina', { ...CSV, keyField: 'id' })).toMatchObject({
    records: [{ key: '7' }],
    reading: { keyField: 'ID' },
  });
  expect(readPairs(ORDERS.join('\n'), { keyField: 'Meta.ID' })[1]?.[0]).toBe('e-2');
  expect(readPairs('ID,Id\n7,8', { ...CSV, keyField: 'Id' })[0]?.[0]).toBe('8');
  expect(() => readRecords('ID,Id\n7,8', { ...CSV, keyField: 'id' })).toThrow('both "ID" and "Id"');
});

describe('lines', () => {
  test.each(['[INFO] started', '[2027-01-05 09:00] started', '{x}-{n}', ' =SUM(A1), <b>'])(
    'reads %s as a value',
    (line) => expect(readPairs(`${line}\r\n\r\nnext`).map(([, value]) => value)).toEqual([line, 'next']),
  );

  test('splits at the first key separator', () => {
    expect(readPairs('k:{"a":1}', { keySeparator: ':' })).toEqual([['k', '{"a":1}']]);
    expect(readPairs('{"id":1}\t{"a":1}', { keySeparator: '\\t' })).toEqual([['{"id":1}', '{"a":1}']]);
  });
});

test.each<[string, ReadOptions, string]>([
  [' \n', {}, 'no records'],
  ['id,name\n', CSV, 'no records'],
  [`${ORDERS[0]}\n\n{"a":1\n${ORDERS[1]}`, {}, 'Line 3: The JSON that starts here is not valid'],
  [`[\n${ORDERS[0]},\n{'a':1}\n]`, {}, 'Line 3: The JSON that starts here is not valid'],
  [`[\n${ORDERS[0]},\n${ORDERS[1]}`, {}, 'Line 3: The JSON array is not closed'],
  ['{"id":1}\t{"a":1}', {}, 'Line 1: More text follows'],
  [ORDERS.join('\n'), { keyField: '1' }, 'Line 2: There is no field "1"'],
  [ORDERS.join('\n'), { form: 'jsonRecords' }, 'Line 1: A record has no field "meta"'],
  ['{"key":"a","value":1}\n{"key":"b","value":2,"header":{}}', {}, 'Line 2: A record has no field "header"'],
  ['{"kye":"a","value":1}\n{"key":"b","value":2}', {}, 'Line 1: A record has no field "kye"'],
  ['{"key":"a","value":1}\n{"key":"c"}', {}, 'Line 2: The field "value" is missing'],
  ['1,Mina,Seoul\n2,Joon,Busan', CSV, 'Line 1: This row can be a record'],
  ['acct-1\t{"owner":"mina"}', CSV, 'because it has the cell {"owner":"mina"}'],
  ['{"value":"a"}\n{"value":"b","partition":-1}', {}, 'Line 2: The partition'],
  ['{"value":"a","topic":"../x y"}', {}, 'Line 1: The topic'],
  ['{"value":{"base64":"?"}}', {}, 'Line 1: The value is not valid base64'],
  ['{"value":"a","headers":"a=b"}', {}, 'Line 1: Expected headers'],
  ['a:1\n\nb', { keySeparator: ':' }, 'Line 3: The key separator ":" is missing'],
  ['Orders\n\nid;name\n1;a', CSV, 'Line 1: This row has one cell, like a title'],
  ['Orders,\nid,name\n1,a', CSV, 'Line 1: This row has one cell, like a title'],
  ['Orders, January\nid;name\n1;a', CSV, 'Line 2: The number of cells is 1'],
  ['id,name\n1,"a\nb"\n2,b,c', CSV, 'Line 4: The number of cells is 3'],
  ['id,name\n1,a\n2,"b', CSV, 'Line 3: A cell has a quotation mark'],
  ['id,id\n1,2', CSV, 'Line 1: Two columns are named "id"'],
])('names the cause for %j', (text, options, message) => {
  expect(() => readRecords(text, options)).toThrow(message);
});

test('accepts a list at its limits, and rejects one more record or byte', () => {
  const lines = 'x\n'.repeat(LIST_RECORDS_MAX);
  expect(readRecords(lines).records).toHaveLength(LIST_RECORDS_MAX);
  expect(() => readRecords(`${lines}x`)).toThrow('more than 10,000 records');
  const value = 'x'.repeat(LIST_BYTES_MAX - 3);
  expect(readRecords(`${value}가`).records).toHaveLength(1);
  expect(() => readRecords(`${value}x가`)).toThrow('larger than 8 MiB');
  expect(() => readRecords(`${'n'.repeat(1000)}\n${lines}`, CSV)).toThrow('repeats the names of the columns');
});

describe('editing a stored list', () => {
  test('gives pasted JSON lines back as they were', () => {
    const text = ORDERS.join('\n');
    const { records, reading } = readRecords(text, { keyField: 'orderId' });
    expect(formatRecords(records, reading)).toMatchObject({ text, reading });
  });

  test('gives a text that has exactly its records', async () => {
    const bytes = fc.base64String().map((base64) => ({ base64 }));
    const data = fc.oneof(fc.string({ unit: 'binary' }), fc.json(), bytes, fc.constant(null));
    const record: fc.Arbitrary<ListRecord> = fc.record(
      {
        key: data,
        value: data,
        headers: fc.array(fc.record({ key: fc.string(), value: data }), { maxLength: 2 }),
        topic: fc.constant('audit'),
        partition: fc.nat(5),
      },
      { requiredKeys: ['key', 'value', 'headers'] },
    );
    const form = fc.constantFrom('lines', 'jsonValues', 'tableRows', 'tableRecords');
    await fc.assert(
      fc.property(fc.array(record, { minLength: 1 }), form, (records, form) => {
        const { text, reading } = formatRecords(records, { form });
        expect(readRecords(text, reading).records).toEqual(records);
      }),
      { seed: 1 },
    );
  });
});

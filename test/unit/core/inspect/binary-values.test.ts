/** How `inspect` shows and finds contents that are not plain text. */
import avro from 'avsc';
import { expect, onTestFinished, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { inspect, searchFiles } from '#core/inspect/inspect.ts';
import { renderPartition } from '#core/inspect/render-text.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { createEvent, createFramed, STATUSES } from '../../../support/long-events.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

const { disk, clock } = createNodePlatform();
const fromHex = (hex: string) => Buffer.from(hex, 'hex');

interface Written {
  readonly value: Buffer | string;
  readonly headers?: readonly { readonly key: string; readonly value: Buffer }[];
}

/** Writes one batch for each topic, and returns the log directory. */
function writeLogs(topics: { readonly [topic: string]: readonly Written[] }): string {
  const directory = createTestDirectory({ prefersMemory: true });
  onTestFinished(() => removeRecursively(directory));
  for (const [topic, written] of Object.entries(topics)) {
    const records = written.map(({ value, headers = [] }) => ({
      timestamp: 0,
      key: null,
      value: Buffer.from(value),
      headers,
    }));
    disk.makeDirectory(`${directory}/${topic}-0`);
    disk.replace(`${directory}/${topic}-0/${'0'.repeat(20)}.log`, buildBatch({ records }));
  }
  return directory;
}

async function render(directory: string, topic: string): Promise<readonly string[]> {
  for await (const report of inspect(disk, directory, undefined, { decodesPayloads: true }))
    if (report.topic === topic) return [...renderPartition(report)].join('\n').match(/(?<= value ).*/g) ?? [];
  return [];
}

async function search(path: string, text: string) {
  const { matches } = await searchFiles(
    disk,
    { path, text, matchesMax: 10, select: (all) => all },
    new Task({ clock }),
  );
  return matches.map(({ offset, excerpt }) => [offset, excerpt]);
}

test('shows the middle in which long values differ, except in JSON', async () => {
  const directory = writeLogs({
    orders: STATUSES.map((status, index) => ({ value: createEvent(status, 5000, index) })),
    loans: ['ash', 'elm', 'ash'].map((name) => ({ value: createFramed(name) })),
    huge: [1, 2].map((byte) => ({ value: Buffer.alloc(100_000, 0xff).fill(byte, 8190, 8191) })),
  });
  expect(await render(directory, 'orders')).toEqual(
    STATUSES.map((each) => `{"specversion…"status":"${each}"…`),
  );
  expect(await render(directory, 'loans')).toEqual(
    ['617368', '656c6d', '617368'].map((name) => `schema id 3: 0x0000000003446f72…3106${name}144d41494e…`),
  );
  expect(await render(directory, 'huge')).toEqual(
    ['01', '02'].map((byte) => expect.stringMatching(`^0xf+…ffff${byte}ff…+f+…$`)),
  );
  for await (const { records } of inspect(disk, `${directory}/orders-0`))
    expect(records[0]?.value).toBe(`${createEvent('CREATED', 5000, 0).slice(0, 64)}…`);
});

test('shows only plausible counts and IDs as numbers', async () => {
  const shown = {
    '4035800000000000': '0x4035800000000000',
    '41ac0000': '0x41ac0000',
    c1d6b9ae: '0xc1d6b9ae',
    '0020000000000000': 'int64 9007199254740992',
    '0020000000000001': '0x0020000000000001',
    ffe0000000000000: 'int64 -9007199254740992',
    '05f5e100': 'int32 100000000',
    '05f5e101': '0x05f5e101',
    fa0a1f00: 'int32 -100000000',
  };
  const directory = writeLogs({ readings: Object.keys(shown).map((hex) => ({ value: fromHex(hex) })) });
  expect(await render(directory, 'readings')).toEqual(Object.values(shown));
});

test.each([
  ['"plan": "gold"', [[0, '{"user":7,"plan":"gold"}']]],
  ['trace=tr-10', [[0, 'trace=tr-10']]],
  [
    '42',
    [
      [1, 'int64 42'],
      [2, 'int32 42'],
      [3, 'retries=int32 42'],
    ],
  ],
  ['int64 42', [[1, 'int64 42']]],
  [
    '-1',
    [
      [0, 'trace=tr-10'],
      [4, 'int64 -1'],
    ],
  ],
  ['0x41AC0000', [[5, '0x41ac0000']]],
  ['1101791232', []],
  ['plan gold', []],
])('finds %s as it is displayed', async (text, expected) => {
  const directory = writeLogs({
    accounts: [
      { value: '{"user":7,"plan":"gold"}', headers: [{ key: 'trace', value: Buffer.from('tr-10') }] },
      { value: fromHex('000000000000002a') },
      { value: fromHex('0000002a') },
      { value: 'late', headers: [{ key: 'retries', value: fromHex('0000002a') }] },
      { value: fromHex('ffffffffffffffff') },
      { value: fromHex('41ac0000') },
    ],
  });
  expect(await search(directory, text)).toEqual(expected);
});

const toRecord = (name: string, fields: readonly string[], more = {}) => ({
  type: 'record',
  name,
  fields: fields.map((field) => ({ name: field, type: 'long' })),
  ...more,
});
const GUID = '5f0c1a2b-3c4d-3e5f-8a9b-0c1d2e3f4a5b';
const TWO_LONGS = Buffer.concat([7, 25_000].map((value) => avro.Type.forSchema('long').toBuffer(value)));
const frame = (id: number, bytes = TWO_LONGS) => ({
  value: Buffer.concat([Buffer.from([0, 0, 0, 0, id]), bytes]),
});
const withHeader = (hex: string) => ({
  value: TWO_LONGS,
  headers: [{ key: '__value_schema_id', value: fromHex(hex) }],
});

function writeRegistry(topic: string, records: readonly Written[]): string {
  const price = ['null', { type: 'bytes', logicalType: 'decimal', precision: 10, scale: 2 }];
  const schemas = [
    { subject: 'orders-value', id: 1, schema: toRecord('Order', ['orderId', 'amount']) },
    { subject: ':.staging:users-value', id: 1, schema: toRecord('User', ['userId', 'age']) },
    { subject: 'refunds-value', id: 2, guid: GUID, schema: toRecord('Refund', ['orderId', 'refund']) },
    {
      subject: 'hangul-value',
      id: 3,
      schema: toRecord('주문', ['주문번호', '1-금액'], { namespace: 'shop-db.public' }),
    },
    {
      subject: 'prices-value',
      id: 4,
      schema: { ...toRecord('Price', []), fields: [{ name: 'price', type: price }] },
    },
  ];
  const values = schemas.map(({ schema, ...rest }) => ({
    value: JSON.stringify({ ...rest, version: 1, schema: JSON.stringify(schema) }),
  }));
  return writeLogs({ _schemas: values, [topic]: records });
}

test.each([
  ['orders', frame(1), 'schema id 1: {"orderId":7,"amount":25000}'],
  ['users', frame(1), 'schema id 1: {"userId":7,"age":25000}'],
  ['either', frame(1), 'schema id 1: 0x00000000010ed08603'],
  ['another', frame(2), 'schema id 2: {"orderId":7,"refund":25000}'],
  ['refunds', withHeader(`01${GUID.replaceAll('-', '')}`), `schema id ${GUID}: {"orderId":7,"refund":25000}`],
  [
    'refunds',
    withHeader(`01${'0'.repeat(32)}`),
    'schema id 00000000-0000-0000-0000-000000000000: 0x0ed08603',
  ],
  ['hangul', frame(3), 'schema id 3: {"주문번호":7,"1-금액":25000}'],
  ['prices', frame(4, fromHex('020407cf')), 'schema id 4: {"price":"19.99"}'],
  ['prices', frame(4, fromHex('0202fb')), 'schema id 4: {"price":"-0.05"}'],
])('decodes a value of %s only with its own schema', async (topic, record, expected) => {
  expect(await render(writeRegistry(topic, [record]), topic)).toEqual([expected]);
});

test.each([frame(2), withHeader(`01${GUID.replaceAll('-', '')}`)])(
  'finds a number in a decoded Avro value that follows plain text (%#)',
  async (record) => {
    expect(await search(writeRegistry('refunds', [{ value: 'plain' }, record]), '25000')).toEqual([
      [1, '{"orderId":7,"refund":25000}'],
    ]);
  },
);

import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { decodeSegment } from '#core/inspect/read/inspected-batch.ts';
import { toRecordContentsView } from '#core/inspect/record-contents.ts';
import { readRecordViews } from '#core/inspect/record-views.ts';
import { GROUP_RECORDS, TRANSACTION_RECORDS } from '#core/inspect/stored/decode-coordinator-record.ts';
import { summarizeCoordinatorRecord } from '#core/inspect/stored/summarize-coordinator-record.ts';
import type {
  RecordContentsView,
  RecordView,
  StoredRecordSummary,
} from '#core/inspect/views/record-views.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { en } from '../../../../renderer/i18n/en.ts';
import { BufferFile } from '../../../support/fakes/buffer-file.ts';
import { fixturePath, listRecursively } from '../../../support/system/files.ts';

const FIXTURES = fixturePath();
async function readAllViews(batch: RecordBatch, topic: string | null): Promise<readonly RecordView[]> {
  const all = { fromOffset: 0, untilOffset: Infinity, recordsMax: Infinity, takesFromEnd: false };
  return (await readRecordViews(batch, all, { topic, yieldIfDue: () => undefined })).records;
}

const INTERNAL = /(__transaction_state|__consumer_offsets)-\d+/;
const LINE = /offset: (\d+) .*? key: (.*?)(?: payload: (.*))?$/s;
const BYTES_MAX = 1024;

/** Internal topic segments with recorded `kafka-dump-log` output. Each root has a `data` and a `dump` directory. */
const RECORDED = ['dump-goldens', ...fs.readdirSync(`${FIXTURES}/log-dirs`).map((set) => `log-dirs/${set}`)]
  .filter((root) => fs.existsSync(`${FIXTURES}/${root}/dump`))
  .flatMap((root) =>
    listRecursively(`${FIXTURES}/${root}/dump`)
      .filter((name) => INTERNAL.test(name) && name.endsWith('.log.txt'))
      .map((name) => ({ root, name: name.slice(0, -'.txt'.length) })),
  );

function parseTopic(name: string): string {
  return INTERNAL.exec(name)?.[1] as string;
}

/** Decodes every non-control record of a segment, keyed by offset. */
async function readContents(root: string, name: string): Promise<ReadonlyMap<number, RecordContentsView>> {
  const found = new Map<number, RecordContentsView>();
  const bytes = fs.readFileSync(`${FIXTURES}/${root}/data/${name}`);
  for await (const batch of decodeSegment(new BufferFile(bytes), 0)) {
    if (batch.control) continue;
    for (const record of batch.records()) {
      const options = { topic: parseTopic(name), bytesMax: BYTES_MAX, isControl: false };
      found.set(record.offset, toRecordContentsView(record, options));
    }
  }
  return found;
}

/** Removes whitespace outside strings from JSON. */
function minifyJson(json: string | null | undefined): string | undefined {
  return json?.replaceAll(/"(?:[^"\\]|\\.)*"|\s+/g, (part) => (part.startsWith('"') ? part : ''));
}

function formatSummary({ key, params }: NonNullable<StoredRecordSummary['value']>): string {
  return en[key].replaceAll(/\{(\w+)(?:, plural,.*\}\})?\}?/g, (_, name) => String(params[name]));
}

describe('decoding of internal topic records', () => {
  test('has more than 20 recorded dumps to compare with', () => {
    expect(RECORDED.length).toBeGreaterThan(20);
  });

  test.each(RECORDED)('matches kafka-dump-log for $root $name', async ({ root, name }) => {
    const decoded = await readContents(root, name);
    const lines = fs.readFileSync(`${FIXTURES}/${root}/dump/${name}.txt`, 'utf8').split('\n');
    let compared = 0;
    for (const line of lines) {
      const [, offset, key = '', payload] = LINE.exec(line) ?? [];
      if (offset === undefined || line.includes('endTxnMarker')) continue;
      const stored = decoded.get(Number(offset))?.stored;
      compared++;
      if (!key.startsWith('{')) {
        expect({ offset, isDecoded: stored?.key != null && stored.value !== null }).toEqual({
          offset,
          isDecoded: false,
        });
        continue;
      }
      expect(key).toMatch(/^\{"type":"\d+","data":/);
      expect({ offset, key: minifyJson(stored?.key) }).toEqual({
        offset,
        key: key.replace(/^\{"type":"\d+","data":/, '').slice(0, -1),
      });
      if (payload === '<DELETE>') {
        expect(stored).toMatchObject({ value: null, summary: { value: { key: 'stored.value.tombstone' } } });
        continue;
      }
      expect({ offset, value: minifyJson(stored?.value) }).toEqual({
        offset,
        value: payload?.replace(/^\{"version":"\d+","data":/, '').slice(0, -1),
      });
    }
    expect(compared).toBe(decoded.size);
  });

  test('summarises transaction state and offset commit records for the table', async () => {
    const directory = `${FIXTURES}/log-dirs/txn-basic/data`;
    const readSummaries = async (partition: string): Promise<readonly string[]> => {
      const bytes = fs.readFileSync(`${directory}/${partition}/00000000000000000000.log`);
      const found: string[] = [];
      for (const batch of iterateBatches(bytes)) {
        if (batch.isControl) continue;
        for (const { stored } of await readAllViews(batch, parseTopic(partition)))
          if (stored?.value) found.push(`${formatSummary(stored.key)} → ${formatSummary(stored.value)}`);
      }
      return found;
    };
    expect(await readSummaries('__transaction_state-15')).toContain(
      'transactional.id tx-open → Ongoing, PID 6, epoch 0, 2',
    );
    expect(await readSummaries('__consumer_offsets-42')).toContain(
      'group g1, orders-0 → offset 5, metadata “by A”',
    );
  });

  test('does not decode records of other topics or records without a key', async () => {
    const bytes = fs.readFileSync(`${FIXTURES}/log-dirs/plain/data/plain-0/00000000000000000000.log`);
    const views = await readAllViews(new RecordBatch(bytes), 'plain');
    expect(views.map(({ stored }) => stored)).toEqual(views.map(() => undefined));
    expect(summarizeCoordinatorRecord(GROUP_RECORDS, { key: null, value: Buffer.alloc(4) })).toBeNull();
  });

  test('reports unknown types, unknown versions and malformed records', () => {
    const key = Buffer.from('00000007', 'hex');
    expect(
      summarizeCoordinatorRecord(TRANSACTION_RECORDS, { key: Buffer.from('0063', 'hex'), value: key }),
    ).toEqual({
      key: { key: 'stored.key.unknownType', params: { type: 99 } },
      value: null,
    });
    const id = Buffer.concat([Buffer.from('00000002', 'hex'), Buffer.from('id')]);
    expect(
      summarizeCoordinatorRecord(TRANSACTION_RECORDS, { key: id, value: Buffer.from('0009', 'hex') }),
    ).toEqual({
      key: { key: 'stored.key.transaction', params: { id: 'id' } },
      value: { key: 'stored.value.unknownVersion', params: { version: 9 } },
    });
    expect(summarizeCoordinatorRecord(TRANSACTION_RECORDS, { key, value: null })?.key.key).toBe(
      'stored.key.unreadable',
    );
    expect(summarizeCoordinatorRecord(TRANSACTION_RECORDS, { key: id, value: id })?.value?.key).toBe(
      'stored.value.unreadable',
    );
  });
});

import { expect, it } from 'vitest';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { DuplicateBatches } from '#core/lab/history/duplicate-batches.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';

const PARTITION = { topic: 'orders', partition: 0 };
const REQUEST = { api: 'Produce', clientId: 'producer', transactionalId: null, producerId: NONE };

// Only a real socket retains queued requests after its client has closed it, so these events are written out.
it.each([
  ['REQUEST_TIMED_OUT', { 2: 'certain' }],
  [undefined, {}],
])('classifies a repeated batch behind a held request after the error %s', (error, expected) => {
  const duplicates = new DuplicateBatches();
  const record = (type: AnyEvent['type'], data: object) => duplicates.record({ type, data } as AnyEvent);
  const append = (frame: number, connection: number, crc: number, value: string) => {
    record('frame.received', {
      ...REQUEST,
      frame,
      connection,
      batches: [{ ...PARTITION, crc, recordCount: 1, records: [{ key: null, value }] }],
    });
    record('log.appended', { ...PARTITION, frame, baseOffset: frame });
  };
  const respond = (frame: number, connection: number) =>
    record('frame.exchanged', { ...REQUEST, frame, connection, responseSize: 1, partitionErrors: [] });

  append(0, 1, 100, 'a');
  record('fault.applied', { ...REQUEST, frame: 0, action: 'hold' });
  if (error) record('producer.requestFailed', { ...REQUEST, nodeId: 1, error });
  append(1, 2, 200, 'b');
  respond(1, 2);
  respond(0, 1);
  append(2, 1, 200, 'b');
  respond(2, 1);
  // A new batch with the same records is not a retry.
  append(3, 2, 300, 'b');
  expect(duplicates.list(PARTITION)).toEqual(expected);
});

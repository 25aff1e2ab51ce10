import { describe, expect, it } from 'vitest';
import { getLabConsumerClientId } from '#core/lab/clients/consumers/consumer-client-id.ts';
import { FrameStore } from '#core/lab/recording/frames/frame-store.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { Heartbeat } from '#core/protocol/messages/12-heartbeat.ts';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import { ConsumerGroupHeartbeat } from '#core/protocol/messages/68-consumer-group-heartbeat.ts';

const TOPICS = { findName: () => undefined };

function createExchange(frame: number, size: number, clientId: string | null = 'client') {
  return {
    frame,
    connection: 1,
    clientId,
    api: ApiVersions,
    version: 3,
    correlationId: frame,
    requestFrame: Buffer.alloc(size, frame),
    request: {},
    receivedAtMs: 0,
    response: {},
    responseFrame: [Buffer.from([1]), Buffer.from([2])],
    tookMs: 1,
  };
}

describe('FrameStore', () => {
  it('stores the request and response of an exchange', () => {
    const frames = new FrameStore();
    frames.add(createExchange(7, 3), TOPICS);
    expect(frames.get(7)).toMatchObject({
      frame: 7,
      connection: 1,
      tookMs: 1,
      apiKey: 18,
      version: 3,
      request: Buffer.from([7, 7, 7]),
      response: Buffer.from([1, 2]),
    });
    expect(frames.get(8)).toBeUndefined();
  });

  it('keeps the other exchanges when one is too large to store', () => {
    const frames = new FrameStore(100);
    frames.add(createExchange(1, 10), TOPICS);
    frames.add(createExchange(2, 100), TOPICS);
    expect(frames.list().map(({ frame }) => frame)).toEqual([1]);
  });

  it('retains no more memory than the bytes it counts', () => {
    const frames = new FrameStore();
    frames.add({ ...createExchange(1, 0), requestFrame: Buffer.from('pooled') }, TOPICS);
    expect(frames.get(1)?.request.buffer.byteLength).toBe(6);
    expect(frames.get(1)?.response?.buffer.byteLength).toBe(2);
  });

  it('evicts the oldest frames when the size limit is exceeded', () => {
    const frames = new FrameStore(100);
    for (let frame = 1; frame <= 5; frame++) frames.add(createExchange(frame, 38), TOPICS);
    expect([1, 2, 3, 4, 5].filter((frame) => frames.get(frame) !== undefined)).toEqual([4, 5]);
    expect(frames.list().map(({ request, response }) => request.length + (response?.length ?? 0))).toEqual([
      40, 40,
    ]);
  });

  it('evicts heartbeats separately from other frames', () => {
    const frames = new FrameStore(100);
    frames.add(createExchange(1, 38), TOPICS);
    for (let frame = 2; frame <= 2_000; frame++)
      frames.add({ ...createExchange(frame, 38), api: Heartbeat }, TOPICS);
    expect([1, 2, 2_000].filter((frame) => frames.get(frame) !== undefined)).toEqual([1, 2_000]);
  });

  const fetched = (partition: object) => ({ responses: [{ partitions: [partition] }] });
  it.each([
    ['an empty fetch', true, Fetch, {}, fetched({ records: Buffer.alloc(0) })],
    ['a fetch with records', false, Fetch, {}, fetched({ records: Buffer.alloc(1) })],
    ['a failed fetch', false, Fetch, {}, fetched({ errorCode: 1 })],
    ['a failed heartbeat', false, Heartbeat, {}, { errorCode: 27 }],
    ['a lost heartbeat', false, Heartbeat, {}, null],
    ['a KIP-848 heartbeat', true, ConsumerGroupHeartbeat, { memberEpoch: 1 }, { assignment: null }],
    ['a KIP-848 assignment', false, ConsumerGroupHeartbeat, { memberEpoch: 1 }, { assignment: {} }],
    ['a KIP-848 leave', false, ConsumerGroupHeartbeat, { memberEpoch: -1 }, {}],
  ])('classifies %s (idle: %s)', (...[, isIdle, api, request, response]) => {
    const frames = new FrameStore();
    frames.add({ ...createExchange(1, 3), api, request, response }, TOPICS);
    expect(frames.get(1)?.isIdle).toBe(isIdle);
  });

  it("ignores requests from the lab's own consumers", () => {
    const frames = new FrameStore();
    frames.add(createExchange(1, 3, getLabConsumerClientId('read_committed')), TOPICS);
    expect(frames.get(1)).toBeUndefined();
  });
});

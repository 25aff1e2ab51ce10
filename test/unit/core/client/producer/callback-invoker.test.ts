import { describe, expect, test } from 'vitest';
import type { Callback } from '#core/client/producer/producer.ts';
import {
  ClientHarness,
  startTransactionalProducer,
  trackPromise,
} from '../../../../support/client/client-harness.ts';

/** Returns a callback that appends its result to `seen`. */
function createRecordingCallback(seen: string[], name: string): Callback {
  return ({ partition, offset }, exception) => {
    const error = exception as { exception?: string } | null;
    seen.push(`${name} ${partition}@${offset}${error === null ? '' : ` ${error.exception}`}`);
  };
}

describe('a send callback', () => {
  test('receives partition and offset in record order, before flush() resolves', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const seen: string[] = [];
    const producer = harness.producer();
    const waits = producer.send({ topic: 't', value: 'a' }, createRecordingCallback(seen, 'a'));
    expect(waits).toBeInstanceOf(Promise);
    await harness.settle(waits as Promise<void>);
    expect(producer.send({ topic: 't', value: 'b' }, createRecordingCallback(seen, 'b'))).toBe(undefined);
    await harness.settle(producer.flush().then(() => void seen.push('flushed')));
    expect(seen).toEqual(['a 0@0', 'b 0@1', 'flushed']);
  });

  test('receives an ApiException exactly once, before send() returns', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const seen: string[] = [];
    const producer = harness.producer({ 'max.request.size': '1000' });
    await harness.settle(producer.partitionsFor('t'));
    expect(
      producer.send({ topic: 't', value: Buffer.alloc(2000) }, createRecordingCallback(seen, 'large')),
    ).toBe(undefined);
    expect(seen).toEqual(['large -1@-1 RecordTooLargeException']);
    await harness.advance(1000);
    expect(seen.length).toBe(1);
  });

  test('is not invoked when send() throws', async () => {
    const { world: harness, producer } = await startTransactionalProducer(2, {}, { clientVersion: '3.2' });
    await harness.settle(producer.partitionsFor('t'));
    const seen: string[] = [];
    expect(() => producer.send({ topic: 't', value: 'x' }, createRecordingCallback(seen, 'x'))).toThrow(
      /while in state/,
    );
    expect(() => producer.send({ topic: 't', partition: -1 }, createRecordingCallback(seen, 'x'))).toThrow(
      /^Invalid partition: -1/,
    );
    expect(seen).toEqual([]);
  });

  test('that throws is reported to the observer and does not affect other callbacks', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const failures: string[] = [];
    const observer = { onCallbackFailed: (error: unknown) => void failures.push(String(error)) };
    const producer = harness.producer({ 'linger.ms': '10' }, { observer });
    const seen: string[] = [];
    void producer.send({ topic: 't', value: 'a' }, () => {
      throw new Error('mine');
    });
    void producer.send({ topic: 't', value: 'b' }, createRecordingCallback(seen, 'b'));
    await harness.advance(100);
    expect([seen, failures]).toEqual([['b 0@1'], ['Error: mine']]);
  });

  test('can call send() and a non-blocking close(), but not flush()', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'linger.ms': '20' });
    const seen: string[] = [];
    let flushed: Promise<void> | undefined;
    void producer.send({ topic: 't', value: 'a' }, () => {
      void producer.send({ topic: 't', value: 'b' }, createRecordingCallback(seen, 'b'));
      flushed = producer.flush();
      flushed.catch(() => undefined);
    });
    await harness.advance(100);
    expect(seen).toEqual(['b 0@1']);
    await expect(flushed).rejects.toThrow(
      'KafkaProducer.flush() invocation inside a callback is not permitted because it may lead to deadlock.',
    );
    void producer.send({ topic: 't', value: 'c' }, () => {
      void producer.send({ topic: 't', value: 'd' }, createRecordingCallback(seen, 'd'));
      void producer.close();
    });
    await harness.advance(100);
    expect(seen).toEqual(['b 0@1', 'd 0@-1 KafkaException']);
  });

  test('is used with a send() that returns a promise only while blocked on buffer memory', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'batch.size': '200', 'buffer.memory': '200', 'linger.ms': '0' });
    await harness.settle(producer.partitionsFor('t'));
    const seen: string[] = [];
    expect(producer.send({ topic: 't', value: Buffer.alloc(90) }, createRecordingCallback(seen, 'a'))).toBe(
      undefined,
    );
    const placed = producer.send({ topic: 't', value: Buffer.alloc(90) }, createRecordingCallback(seen, 'b'));
    void placed?.then(() => seen.push('b is placed'));
    await harness.advance(100);
    expect(seen).toEqual(['a 0@0', 'b is placed', 'b 0@1']);
  });
});

test('every send blocked on buffer memory completes, even if the sticky partition changes meanwhile', async () => {
  const harness = new ClientHarness({ topics: { t: 3 } });
  const producer = harness.producer({ 'batch.size': '500', 'buffer.memory': '1500', 'linger.ms': '5' });
  await harness.settle(producer.partitionsFor('t'));
  let callbackCount = 0;
  let waits = 0;
  const all = (async () => {
    for (let i = 0; i < 200; i++) {
      const placed = producer.send({ topic: 't', value: Buffer.alloc(90) }, () => void callbackCount++);
      if (placed === undefined) continue;
      waits++;
      await placed;
    }
    await producer.flush();
  })();
  const outcome = trackPromise(all.then(() => 'done'));
  await harness.advance(2000);
  expect([outcome.value, callbackCount, waits > 10]).toEqual(['done', 200, true]);
});

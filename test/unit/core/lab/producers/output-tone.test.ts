import { describe, expect, it } from 'vitest';
import { classifyOutputLine, parseResponseLine } from '#core/lab/producers/output-tone.ts';

describe('producer output lines', () => {
  it.each([
    ['SIGSTOP: stopped, transaction open', 'signal'],
    ['SIGCONT: awake after 6.50 s', 'signal'],
    ['txn 1 committed, epoch is now 1', 'good'],
    ['Produce: 47 INVALID_PRODUCER_EPOCH', 'rejected'],
    ['ProducerFencedException, closing', 'rejected'],
    ['51 CONCURRENT_TRANSACTIONS, retry', 'normal'],
    ['txn 2 begin (local, no frame)', 'normal'],
    ['acked orders-0 @8..9', 'normal'],
  ])('classifies %j as %s', (text, tone) => {
    expect(classifyOutputLine(text)).toBe(tone);
  });

  it.each([
    ['Produce: 47 INVALID_PRODUCER_EPOCH', { api: 'Produce', errorCode: 47 }],
    ['51 CONCURRENT_TRANSACTIONS, retry', { api: '', errorCode: 51 }],
    ['acked orders-0 @8..9', { api: 'Produce', errorCode: 0 }],
    ['initTransactions: PID 1000, epoch 3', { api: 'InitProducerId', errorCode: 0 }],
    ['txn 1 committed', { api: 'EndTxn', errorCode: 0 }],
    ['txn 2 begin (local, no frame)', undefined],
  ])('links %j to the request %j', (text, expected) => {
    expect(parseResponseLine(text)).toEqual(expected);
  });
});

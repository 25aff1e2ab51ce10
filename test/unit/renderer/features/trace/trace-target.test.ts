import { expect, it } from 'vitest';
import type { TransactionView } from '#core/lab-api/views/lab-views.ts';
import { toTraceTarget } from '../../../../../renderer/features/trace/trace-target.ts';

it.each([
  { fallbackVersion: 2, epoch: 42 },
  { fallbackVersion: 1, epoch: 43 },
])(
  'traces epoch $epoch if an unreported version is assumed to be $fallbackVersion',
  ({ fallbackVersion, epoch }) => {
    const ended = {
      state: 'CompleteCommit',
      producerEpoch: 43,
      clientTransactionVersion: -1,
    } as TransactionView;
    const context = { batch: null, findTransaction: () => ended, fallbackVersion };
    expect(toTraceTarget({ kind: 'transaction', transactionalId: 'a' }, context)).toMatchObject({ epoch });
  },
);

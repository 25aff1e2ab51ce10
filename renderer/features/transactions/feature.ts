import Merge from '@lucide/svelte/icons/merge';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import { findMatches } from '../../app/palette/palette-search.ts';
import EpochDetails from './inspector/EpochDetails.svelte';
import TransactionDetails from './inspector/TransactionDetails.svelte';
import TransactionsScreen from './TransactionsScreen.svelte';

/** Registers the Transactions area. */
export const createTransactionsFeature: FeatureFactory = (labWindow, { t }) => {
  const { transactions } = labWindow;
  const listIds = () =>
    transactions.list.value.map(({ transactionalId, producerId, state }) => ({
      title: transactionalId,
      hint: `PID ${producerId}, ${state}`,
      icon: Merge,
      run: () => labWindow.openTransaction(transactionalId),
    }));

  return {
    area: {
      id: 'transactions',
      icon: Merge,
      screen: { component: TransactionsScreen },
      whyUnavailable: () =>
        !labWindow.source.isLive && transactions.list.isLoaded && transactions.isLogMissing
          ? t('source.lacksTopic', { topic: '__transaction_state', kind: labWindow.source.kind })
          : undefined,
    },
    views: [
      { view: transactions.list, followsSource: true, invalidatedBy: ['log', 'txn', 'process'] },
      { view: transactions.records, followsSource: true, invalidatedBy: ['log', 'txn', 'process'] },
    ],
    onSourceChanged() {
      transactions.shownId = null;
    },
    inspector: {
      transaction: ({ transactionalId }) => withProps(TransactionDetails, { transactionalId }),
      epochEntry: (selected) => withProps(EpochDetails, { selected }),
    },
    paletteGroups: () => [
      { title: t('palette.transactions'), search: (query) => findMatches(query, listIds()) },
    ],
    shortcuts: [
      {
        description: 'keys.transaction',
        keys: { X: () => labWindow.openBatchTransaction() },
        when: () => labWindow.inspected.batch !== null,
      },
    ],
  };
};

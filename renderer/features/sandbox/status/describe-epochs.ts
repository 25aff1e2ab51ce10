import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type {
  EpochRise,
  SystemClient,
  SystemNode,
  SystemTransaction,
  SystemView,
} from '#core/lab-api/views/system-views.ts';
import { classifyEpoch, formatRiseReason } from '../../../drawings/system/client-labels.ts';
import type { Translate } from '../../../i18n/use-text.svelte.ts';

/** A sentence that begins with a phrase about a card. */
interface EpochSentence {
  readonly node: SystemNode;
  readonly isStale: boolean;
  readonly phrase: string;
  readonly rest: string;
}

/** Returns the sentences that explain a client's epoch: while it is out of date, or its rise is the latest change of its ID. */
export function describeEpochs(
  view: SystemView,
  client: SystemClient,
  t: Translate,
): readonly EpochSentence[] {
  const transaction = view.transactions.find(
    ({ transactionalId }) => transactionalId === client.transactionalId,
  );
  if (transaction === undefined) return [];
  const { transactionalId } = transaction;
  const oldEpoch = classifyEpoch(client) === 'stale' ? client.heldEpoch?.epoch : undefined;
  const rises =
    oldEpoch === undefined ? listLatestRises(transaction) : listEndingRises(transaction, oldEpoch);
  const reasons = rises.map((rise) =>
    t('epochs.rise', { epoch: rise.epoch, reason: formatRiseReason(rise, t) }),
  );
  const sentences: (EpochSentence | false)[] = [
    oldEpoch !== undefined && {
      node: `client:${client.id}`,
      isStale: true,
      phrase: t('epochs.held', { client: toProcessLabel(client.id), epoch: oldEpoch }),
      rest: '.',
    },
    reasons.length > 0 && {
      node: `transaction:${transactionalId}`,
      isStale: false,
      phrase: t('epochs.coordinator'),
      rest: t('epochs.rose', { rises: reasons.join(t('epochs.then')) }),
    },
  ];
  return sentences.filter((sentence) => sentence !== false);
}

/** Returns the rises of an ID's latest change: none, the end of a transaction, or an initialization with the abort before it. */
function listLatestRises({ rises, state }: SystemTransaction): readonly EpochRise[] {
  const cause = rises.at(-1)?.cause;
  if (cause !== 'newInstance' && cause !== 'initTransactions')
    return state === 'Ongoing' || cause === 'unknown' ? [] : rises.slice(-1);
  const before = rises.at(-2)?.cause;
  return state === 'Empty' ? rises.slice(before === 'fence' || before === 'timeout' ? -2 : -1) : [];
}

/** Returns the timeout or the takeover that ended an epoch, or both. The coordinator's card has the other steps. */
function listEndingRises({ rises }: SystemTransaction, oldEpoch: number): readonly EpochRise[] {
  const later = rises.filter(
    ({ epoch, cause }) => epoch > oldEpoch && cause !== 'fence' && !cause.startsWith('endTxn'),
  );
  return later.slice(0, later[0]?.cause === 'timeout' ? 2 : 1);
}

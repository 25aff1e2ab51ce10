import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { SystemClient, SystemNode, SystemView } from '#core/lab-api/views/system-views.ts';
import { classifyEpoch } from '../../../drawings/system/client-labels.ts';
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
  const { transactionalId, state } = transaction;
  const oldEpoch = classifyEpoch(client) === 'stale' ? client.heldEpoch?.epoch : undefined;
  const lastCause = transaction.rises.at(-1)?.cause;
  const isInitialized = lastCause === 'newInstance' || lastCause === 'initTransactions';
  const isLatestChange = isInitialized ? state === 'Empty' : state !== 'Ongoing' && lastCause !== 'unknown';
  const latest = transaction.rises.slice(isInitialized ? 0 : -1);
  // An old epoch needs only what ended it. The coordinator's card has the steps in between.
  const ending = transaction.rises.filter(
    ({ epoch, cause }) => epoch > (oldEpoch ?? 0) && cause !== 'fence' && !cause.startsWith('endTxn'),
  );
  const rises = oldEpoch === undefined ? (isLatestChange ? latest : []) : ending;
  const reasons = rises.map(({ epoch, cause, process }) =>
    t('epochs.rise', {
      epoch,
      reason: t(`system.rise.${cause}`, { client: toProcessLabel(process) ?? '?' }),
    }),
  );
  const sentences: (EpochSentence | false)[] = [
    oldEpoch !== undefined && {
      node: `client:${client.clientId}`,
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

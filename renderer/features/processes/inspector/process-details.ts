/** The rows and status shown in the process inspector. */
import type {
  EpochHistoryEntry,
  ProcessView,
  ProducerSettings,
  ProducerStatusView,
} from '#core/lab-api/views/lab-views.ts';
import { createMarkerCauseRow } from '../../../app/inspector/common-rows.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import { createMonoRow, type KeyValueRow } from '../../../ui/key-value-row.ts';

/** Formats a process's exit code or signal. Returns an empty string if it has not exited. */
export function formatExit(process: ProcessView, text: Translator): string {
  if (process.exit === null) return '';
  if (process.exit.signal !== null) return text.t('process.exitSignal', { signal: process.exit.signal });
  return text.t('process.exitCode', { code: process.exit.code ?? text.t('process.noValue') });
}

/** Returns rows for the producer ID, epoch and transaction state reported by the client or the coordinator. */
export function listProducerStateRows(
  producerState: ProducerStatusView | null,
  stateLabel: string,
  text: Translator,
): readonly KeyValueRow[] {
  if (producerState === null) {
    return [{ label: text.t('inspector.producer'), value: null }];
  }
  const marker = producerState.lastMarker;
  return [
    createMonoRow(
      text.t('inspector.producer'),
      text.t('inspector.pidEpoch', { pid: producerState.producerId, epoch: producerState.epoch }),
    ),
    createMonoRow(stateLabel, producerState.transaction),
    ...(marker === null
      ? []
      : [
          createMonoRow(
            text.t('inspector.lastMarker'),
            `${marker.type} ${marker.topic}-${marker.partition} @${marker.offset}`,
          ),
          createMarkerCauseRow(marker.cause, text),
        ]),
  ];
}

/** Returns rows for a producer's settings, labelled with Kafka's config names. */
export function listSettingRows(settings: ProducerSettings): readonly KeyValueRow[] {
  return [
    ...(settings.transactionalId === null
      ? []
      : [
          createMonoRow('transactional.id', settings.transactionalId),
          createMonoRow('transaction.timeout.ms', String(settings.transactionTimeoutMs)),
        ]),
    createMonoRow('topic', settings.topic),
    ...(settings.consumer === undefined
      ? []
      : [
          createMonoRow('group.id', settings.consumer.groupId),
          createMonoRow('isolation.level', settings.consumer.isolation),
        ]),
    ...Object.entries(settings.config).map(([key, value]) => createMonoRow(key, value)),
  ];
}

type ProcessStatus =
  | 'starting'
  | 'dead'
  | 'deadWithTransaction'
  | 'fatal'
  | 'timedOut'
  | 'zombie'
  | 'paused'
  | 'pausedWithTransaction'
  | 'nonTransactional'
  | 'mustAbort'
  | 'inTransaction'
  | 'begunLocally'
  | 'idle';

/**
 * Classifies a process for the inspector's explanation.
 *
 * @param currentEpoch The newest epoch of the process's transactional ID, if it has one.
 */
export function classifyProcess(
  process: ProcessView,
  currentEpoch: EpochHistoryEntry | undefined,
): ProcessStatus {
  const { state } = process;
  const isOpen = process.openTransaction !== null;
  if (state === 'dead') return isOpen ? 'deadWithTransaction' : 'dead';
  if (state === 'fenced') return 'fatal';
  if (state === 'starting' || state === 'notStarted') return 'starting';
  const stale = classifyStaleEpoch(process, currentEpoch);
  if (stale !== undefined) return stale;
  if (state === 'paused') return isOpen ? 'pausedWithTransaction' : 'paused';
  return classifyRunning(process);
}

function classifyStaleEpoch(
  { id, clientState }: ProcessView,
  current: EpochHistoryEntry | undefined,
): ProcessStatus | undefined {
  if (clientState === null || current === undefined) return undefined;
  const lag = current.producerId === clientState.producerId ? current.epoch - clientState.epoch : Infinity;
  // A producer that bumped the epoch itself is not a zombie: it has not yet processed the response with the new epoch.
  if (lag <= 0 || current.process === id) return undefined;
  return lag === 1 && current.cause === 'timeout' ? 'timedOut' : 'zombie';
}

function classifyRunning({ settings, clientState, openTransaction }: ProcessView): ProcessStatus {
  if (settings.transactionalId === null) return 'nonTransactional';
  if (clientState?.transaction === 'ABORTABLE_ERROR') return 'mustAbort';
  if (openTransaction !== null) return 'inTransaction';
  return clientState?.transaction === 'IN_TRANSACTION' ? 'begunLocally' : 'idle';
}

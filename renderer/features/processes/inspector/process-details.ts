/** The rows and status shown in the process inspector. */
import type { ProcessView, ProducerSettings, ProducerStatusView } from '#core/lab-api/views/lab-views.ts';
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
 */
export function classifyProcess(process: ProcessView): ProcessStatus {
  const { state } = process;
  const isOpen = process.openTransaction !== null;
  if (state === 'dead') return isOpen ? 'deadWithTransaction' : 'dead';
  if (state === 'fenced') return 'fatal';
  if (state === 'starting' || state === 'notStarted') return 'starting';
  if (process.heldEpoch?.standing === 'replaced') return 'zombie';
  if (process.heldEpoch?.standing === 'timedOut') return 'timedOut';
  if (state === 'paused') return isOpen ? 'pausedWithTransaction' : 'paused';
  return classifyRunning(process);
}

function classifyRunning({ settings, clientState, openTransaction }: ProcessView): ProcessStatus {
  if (settings.transactionalId === null) return 'nonTransactional';
  if (clientState?.transaction === 'ABORTABLE_ERROR') return 'mustAbort';
  if (openTransaction !== null) return 'inTransaction';
  return clientState?.transaction === 'IN_TRANSACTION' ? 'begunLocally' : 'idle';
}

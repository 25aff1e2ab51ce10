/** The rows of the demo's inspector panel. A row appears only once its value has been observed. */
import type { DemoView } from '#core/lab-api/views/demo-views.ts';
import type { LabView } from '#core/lab-api/views/lab-views.ts';
import { formatErrorLabel } from '../../../drawings/error-labels.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import { createMonoRow, type KeyValueRow } from '../../../ui/key-value-row.ts';
import type { DemoStore } from '../demo-store.svelte.ts';

/** Returns the rows shown before producer A is started. */
export function listSetupRows(lab: LabView, { values }: DemoView, text: Translator): readonly KeyValueRow[] {
  const files = text.t('inspector.filesLocation', {
    directory: lab.brokers.map(({ directory }) => directory).join(', '),
  });
  return [
    { label: text.t('inspector.broker'), value: lab.bootstrap.replaceAll(',', ', ') },
    ...(lab.capabilities.includes('files') ? [{ label: text.t('inspector.files'), value: files }] : []),
    { label: text.t('inspector.topic'), value: values.topic },
  ];
}

/** Returns the errors, epochs and offsets of a running demo. */
export function listStateRows(
  { values }: DemoView,
  { lanes, transaction }: DemoStore['scene'],
  text: Translator,
): readonly KeyValueRow[] {
  const formatError = (code?: number) => (code === undefined ? undefined : formatErrorLabel(code));
  const formatMarker = (offset?: number, epoch?: number) =>
    offset === undefined || epoch === undefined ? undefined : text.t('demo.row.marker', { offset, epoch });
  const [lane] = lanes;
  const rows: readonly (readonly [string | undefined, string | null | undefined])[] = [
    [values.rejectedApi, formatError(values.rejectedCode)],
    ['EndTxn', formatError(values.endTxnCode)],
    [
      text.t('inspector.coordinator'),
      transaction &&
        text.t('inspector.pidEpoch', { pid: transaction.producerId, epoch: transaction.producerEpoch }),
    ],
    [text.t('demo.row.state'), transaction?.state],
    [text.t('demo.row.partition'), lane && `LSO ${lane.lastStableOffset}, LEO ${lane.logEndOffset}`],
    [text.t('demo.row.abort'), formatMarker(values.abortOffset, values.abortEpoch)],
    [text.t('demo.row.commit'), formatMarker(values.commitOffset, values.commitEpoch)],
  ];
  return rows.flatMap(([label, value]) => (label && value ? [createMonoRow(label, value)] : []));
}

<script lang="ts">
  /** Switches the broker's `transaction.version`. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';

  const labWindow = useLabWindow();
  const text = useText();
</script>

<SegmentedControl
  label={text.t('bar.transactionVersions')}
  disabled={labWindow.cursor.isPast}
  options={[
    { value: '1', label: 'TV1', title: text.t('bar.oldProtocol') },
    { value: '2', label: 'TV2', title: text.t('bar.newProtocol') },
  ]}
  value={String(labWindow.session.lab?.transactionVersion)}
  onChange={(version) => void labWindow.setTransactionVersion(version === '1' ? 1 : 2)}
/>

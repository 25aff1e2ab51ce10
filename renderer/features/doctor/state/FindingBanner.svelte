<script lang="ts">
  /** Shows the open partition's most severe finding in Logs. Mounting it also keeps the badges up to date. */
  import type { TopicPartition } from '#core/base/topic-partition.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { useDiagnosis } from './diagnosis-store.svelte.ts';
  import SeverityIcon from './SeverityIcon.svelte';

  interface Props {
    readonly partition: TopicPartition | null;
  }

  const { partition }: Props = $props();
  const labWindow = useLabWindow();
  const diagnosis = useDiagnosis();
  const text = useText();
  const finding = $derived(partition && diagnosis.findByPartition(partition)[0]);

  function openDoctor(): void {
    diagnosis.tab = 'state';
    labWindow.goTo('doctor');
  }

  diagnosis.watch();
</script>

{#if finding}
  <div role="note" aria-label={text.format(finding.title)}>
    <SeverityIcon severity={finding.severity} />
    <p>{text.format(finding.observation)}</p>
    <Button size="small" onclick={openDoctor}>{text.t('findings.details')}</Button>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex: none;
    gap: 10px;
    align-items: center;
    padding: 6px 12px;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--status-open-tint);
  }
  p {
    flex: 1;
    overflow-wrap: anywhere;
  }
</style>

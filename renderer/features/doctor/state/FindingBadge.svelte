<script lang="ts">
  /** Marks a partition that has findings with the glyph of the most severe one. */
  import type { TopicPartition } from '#core/base/topic-partition.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import { useDiagnosis } from './diagnosis-store.svelte.ts';
  import SeverityIcon from './SeverityIcon.svelte';

  interface Props {
    readonly partition: TopicPartition;
    /** The target of the row's `aria-describedby`. The badge is not part of the row's name. */
    readonly id: string;
  }

  const { partition, id }: Props = $props();
  const diagnosis = useDiagnosis();
  const text = useText();
  const findings = $derived(diagnosis.findByPartition(partition));
  const title = $derived([...new Set(findings.map((finding) => text.format(finding.title)))].join(', '));
</script>

{#if findings[0]}
  <span {id} {title} role="img" aria-label={title} aria-hidden="true"
    ><SeverityIcon severity={findings[0].severity} /></span
  >
{/if}

<style>
  span {
    display: flex;
    margin-left: auto;
  }
</style>

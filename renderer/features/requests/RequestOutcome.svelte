<script lang="ts">
  /** A request's result and the faults that were injected into it. */

  import type { RequestView } from '#core/lab-api/views/request-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import { describeOutcome } from './request-labels.ts';

  const { request }: { readonly request: RequestView } = $props();
  const { t } = useText();
</script>

<Chip {...describeOutcome(request, t)} isFlat />
{#each request.faults as fault}
  <Chip label={t('requests.fault', fault)} />
{/each}

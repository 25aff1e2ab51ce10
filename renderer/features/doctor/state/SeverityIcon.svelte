<script lang="ts">
  /** The icon of a finding's severity. */
  import Info from '@lucide/svelte/icons/info';
  import OctagonAlert from '@lucide/svelte/icons/octagon-alert';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { FindingView } from '#core/lab-api/views/diagnosis-views.ts';

  const { severity }: Pick<FindingView, 'severity'> = $props();
  const STYLES = {
    error: { Icon: OctagonAlert, token: 'result-fails' },
    warning: { Icon: TriangleAlert, token: 'status-open' },
    info: { Icon: Info, token: 'text-3' },
  };
  const { Icon, token } = $derived(STYLES[severity]);
</script>

<Icon size={15} color="var(--{token})" aria-hidden="true" />

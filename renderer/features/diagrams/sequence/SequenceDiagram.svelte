<script lang="ts">
  import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';

  const _props: { readonly scope: DiagramScope; readonly highlightAfterSeq?: number | null } = $props();
</script>

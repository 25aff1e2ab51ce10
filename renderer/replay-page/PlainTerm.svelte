<script lang="ts">
  /** Replaces `Term` in the replay page, which lists its definitions. The tooltip's library would be a quarter of the file. */
  import type { Snippet } from 'svelte';

  const { children }: { readonly children: Snippet } = $props();
</script>

{@render children()}

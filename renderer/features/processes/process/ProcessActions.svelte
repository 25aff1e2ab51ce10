<script lang="ts">
  /** The lifecycle buttons of a process. */
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import Skull from '@lucide/svelte/icons/skull';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import CommandButton from './CommandButton.svelte';

  const { process }: { readonly process: ProcessView } = $props();
  const text = useText();
  const isDead = $derived(process.state === 'dead');
  const isPaused = $derived(process.state === 'paused');
</script>

<!-- Pause and Resume share one element, as do Kill and Restart, so that keyboard focus survives the state change. -->
<CommandButton
  {process}
  action={isPaused ? 'resume' : 'pause'}
  icon={isPaused ? Play : Pause}
  title={process.pauseMethod === 'pipe' && !isPaused ? text.t('process.pausesByPipe') : undefined}
/>
<CommandButton {process} action={isDead ? 'restart' : 'kill'} icon={isDead ? RotateCcw : Skull} />

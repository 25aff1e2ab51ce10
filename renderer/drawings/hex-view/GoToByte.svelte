<script lang="ts">
  /** A prompt for a file position in decimal or hex. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import TextField from '../../ui/controls/TextField.svelte';
  import { parsePosition } from './hex-view-layout.ts';

  interface Props {
    readonly first: number;
    readonly last: number;
    readonly onGo: (position: number) => void;
    readonly onCancel: () => void;
  }

  const { first, last, onGo, onCancel }: Props = $props();
  const text = useText();
  let input = $state('');
  let container: HTMLElement | undefined = $state();
  const position = $derived(parsePosition(input));
  const isInRange = $derived(position !== undefined && position >= first && position <= last);
  const error = $derived(
    input === '' || isInRange ? undefined : text.t('hexView.goToInvalid', { first, last }),
  );

  $effect(() => {
    container?.querySelector('input')?.focus();
  });

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key === 'Enter' && isInRange && position !== undefined) onGo(position);
    else if (event.key === 'Escape') onCancel();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions (captures Enter and Escape from the focused input) -->
<div class="go" bind:this={container} onkeydowncapture={onKeyDown}>
  <TextField
    label={text.t('hexView.goTo')}
    value={input}
    onInput={(value) => (input = value)}
    isMono
    {error}
  />
</div>

<style>
  .go {
    flex: none;
    padding: 8px 12px;
    border-top: 1px solid var(--line);
  }
</style>

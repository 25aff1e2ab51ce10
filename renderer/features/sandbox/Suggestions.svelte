<script lang="ts">
  /** Suggested sandbox exercises. Each opens the producer dialog with suitable settings. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { PRESETS } from './producer/presets.ts';
  import { useSandbox } from './sandbox-store.svelte.ts';

  const { onSelect }: { readonly onSelect?: () => void } = $props();
  const sandbox = useSandbox();
  const { session, cursor } = useLabWindow();
  const text = useText();
</script>

<ul aria-label={text.t('sandbox.suggestions')}>
  {#each PRESETS as preset (preset.id)}
    {@const disabled = preset.needsFaults && session.lacks('faults')}
    <li>
      <button
        type="button"
        disabled={disabled || cursor.isPast}
        onclick={() => {
          onSelect?.();
          sandbox.addProducer(preset);
        }}
      >
        <b>{text.t(`preset.${preset.id}`)}</b>
        <span>{text.t(disabled ? 'remoteLab.noFaults' : `preset.${preset.id}.steps`)}</span>
      </button>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 340px));
    gap: 10px;
  }
  button {
    display: grid;
    align-content: start;
    gap: 4px;
    width: 100%;
    height: 100%;
    padding: 12px 14px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    text-align: left;
  }
  button:hover {
    background: var(--bg-3);
  }
  b {
    font-size: var(--fs-read);
  }
  span {
    color: var(--text-2);
  }
  button:disabled {
    opacity: 0.6;
    pointer-events: none;
  }
</style>

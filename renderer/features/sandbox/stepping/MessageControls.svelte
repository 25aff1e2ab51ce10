<script lang="ts">
  /** The buttons of a waiting message. */
  import type { WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { actOnMessage, getControlName, type SandboxAction } from '../next/sandbox-action.ts';
  import { useSandbox } from '../sandbox-store.svelte.ts';

  const ACTIONS = ['deliver', 'lose', 'timeOut'] as const;

  const { frame, phase }: Pick<WaitingMessage, 'frame' | 'phase'> = $props();
  const { stepping } = useSandbox();
  const { t } = useText();
  const message = $derived(stepping.waiting.find((each) => each.frame === frame && each.phase === phase));

  function run(action: SandboxAction, button: HTMLElement): void {
    // The pressed button is about to be removed.
    button
      .closest('main')
      ?.querySelector<HTMLElement>('[name="deliverNext"], [name="recipeStep"]')
      ?.focus({ preventScroll: true });
    void stepping.apply(action);
  }
</script>

{#if message && stepping.isEnabled}
  <div data-no-image>
    {#each ACTIONS.filter((name) => name !== 'timeOut' || message.canTimeOut) as name (name)}
      {const action = $derived(actOnMessage(name, message))}
      <Button
        size="small"
        name={getControlName(action)}
        title={name === 'timeOut' ? t('stepping.timeOut.hint') : undefined}
        onclick={({ currentTarget }) => run(action, currentTarget)}
        >{t(`stepping.${name}`)}</Button
      >
    {/each}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 3px;
  }
  div > :global(.button.small) {
    padding-inline: 4px;
  }
</style>

<script lang="ts">
  /** A button that starts a default producer or consumer at once, and a menu of the other kinds. */
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import Plus from '@lucide/svelte/icons/plus';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Popover from '../../../ui/overlays/Popover.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import AddConsumerDialog from './AddConsumerDialog.svelte';

  const OTHER_GUARANTEES = ['idempotent', 'atLeastOnce', 'atMostOnce'] as const;

  const { kind }: { readonly kind: 'producer' | 'consumer' } = $props();
  const { cursor } = useLabWindow();
  const sandbox = useSandbox();
  const { t } = useText();
  let isMenuOpen = $state(false);
  let dialog = $state<'consumer' | 'processor' | null>(null);
</script>

{#snippet item(label: string, run: () => unknown, hint?: string)}
  <button
    type="button"
    class="menu-item"
    title={hint}
    onclick={() => {
      isMenuOpen = false;
      run();
    }}
  >
    {label}
  </button>
{/snippet}

<div class="pair">
  <Button
    size="small"
    name="add-{kind}"
    icon={Plus}
    aria-label={t(`sandbox.add.${kind}`)}
    title={t(`sandbox.add.${kind}.hint`)}
    disabled={cursor.isPast}
    isBusy={sandbox.isAdding}
    onclick={() => (kind === 'producer' ? sandbox.addProducer() : sandbox.addConsumer())}
    >{t('sandbox.add')}</Button
  >
  <Popover label={t(`sandbox.add.${kind}.other`)} bind:isOpen={isMenuOpen} align="end">
    {#snippet trigger(props)}
      <Button
        {...props}
        kind="quiet"
        size="small"
        aria-label={t(`sandbox.add.${kind}.other`)}
        disabled={cursor.isPast}
      >
        <ChevronDown size={14} display="block" aria-hidden="true" />
      </Button>
    {/snippet}
    <div class="menu">
      {#if kind === 'producer'}
        {#each OTHER_GUARANTEES as guarantee (guarantee)}
          {@render item(
            t(`guarantee.${guarantee}`),
            () => sandbox.addProducer(guarantee),
            t(`guarantee.${guarantee}.about`),
          )}
        {/each}
        {@render item(t('sandbox.add.custom'), () => void sandbox.openProducerDialog())}
      {:else}
        {@render item(t('sandbox.add.custom'), () => (dialog = 'consumer'))}
      {/if}
      {@render item(t('sandbox.add.processor'), () => (dialog = 'processor'), t('member.about.processor'))}
    </div>
  </Popover>
</div>
{#if dialog !== null}
  <AddConsumerDialog kind={dialog} onClose={() => (dialog = null)} />
{/if}

<style>
  .pair {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  .menu {
    display: grid;
    margin: -6px;
  }
</style>

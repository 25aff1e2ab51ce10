<script lang="ts">
  /** The buttons of a process card. */
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import Skull from '@lucide/svelte/icons/skull';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import type { Icon } from '../../../ui/icon.ts';
  import type { ProcessAction } from '../lab-store.svelte.ts';

  interface Props {
    readonly process: ProcessView;
    readonly busyAction: ProcessAction | null;
    readonly onAction: (action: ProcessAction) => void;
    /** Shows only Pause or Resume, Kill and Restart. */
    readonly isLifecycleOnly: boolean;
  }

  const { process, busyAction, onAction, isLifecycleOnly }: Props = $props();
  const text = useText();
  const allowedActions = $derived(new Set<ProcessAction>(process.can));
  const isDead = $derived(process.state === 'dead');
  const pauseHint = $derived(process.pauseMethod === 'pipe' ? text.t('process.pausesByPipe') : undefined);
  const hasTransactions = $derived(process.settings.transactionalId !== null);
  const WRITE_ACTIONS: ProcessView['can'] = ['begin', 'send', 'commit', 'abort'];
  const writeActions = $derived(
    hasTransactions ? WRITE_ACTIONS : WRITE_ACTIONS.filter((action) => action === 'send'),
  );
</script>

{#snippet button(action: Exclude<ProcessAction, 'skipToTimeout'>, icon?: Icon)}
  <Button
    size="small"
    icon={isLifecycleOnly ? icon : undefined}
    isBusy={busyAction === action}
    disabled={action !== 'dismiss' && !allowedActions.has(action)}
    title={action === 'pause' ? pauseHint : undefined}
    onclick={() => onAction(action)}
  >
    {text.t(`process.${action}`)}
  </Button>
{/snippet}

<div class="rows">
  {#if !isLifecycleOnly && !isDead}
    <div class="row writing">
      {#each writeActions as action (action)}
        {@render button(action)}
      {/each}
    </div>
  {/if}
  <!-- Pause and Resume share one element, as do Kill and Restart, so that keyboard focus survives the state change. -->
  <div class="row">
    {#if !isDead}
      {@render button(
        allowedActions.has('resume') ? 'resume' : 'pause',
        allowedActions.has('resume') ? Play : Pause,
      )}
    {/if}
    {@render button(isDead ? 'restart' : 'kill', isDead ? RotateCcw : Skull)}
    {#if !isLifecycleOnly && allowedActions.has('startSecondInstance')}
      {@render button('startSecondInstance')}
    {/if}
    {#if !isLifecycleOnly && isDead}
      {@render button('dismiss')}
    {/if}
  </div>
</div>

<style>
  .rows {
    display: flex;
    flex: none;
    flex-direction: column;
    gap: 5px;
    padding: 7px 10px;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 5px;
    align-items: center;
    min-height: 24px;
  }
  .writing {
    display: grid;
    grid-auto-columns: minmax(0, auto);
    grid-auto-flow: column;
    gap: 4px;
    justify-content: start;
  }
</style>

<script lang="ts">
  /** The sandbox's latest moment, and what is still so. It does not depend on the selection. */
  import { type Snippet, untrack } from 'svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Phrase from '../../drawings/Phrase.svelte';
  import { formatErrorCode } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import TermText from '../../ui/terms/TermText.svelte';
  import { formatCondition, formatHeadline, formatMoment } from '../story/moments/format-moment.ts';
  import { useRecipes } from './recipes/recipe-store.svelte.ts';
  import { useSandbox } from './sandbox-store.svelte.ts';

  const { children }: { readonly children: Snippet } = $props();
  const labWindow = useLabWindow();
  const { labStore, session, opener } = labWindow;
  const sandbox = useSandbox();
  const recipes = useRecipes();
  const translator = useText();
  const { t } = translator;
  const hasClients = $derived(Boolean(labStore.system.value?.clients.length));
  /** Null once the user has removed every client that it could be about. */
  const moment = $derived.by(() => {
    const { moment } = sandbox.headline.value;
    return moment?.processId && !hasClients && !sandbox.stepping.isActive ? null : moment;
  });
  const { isRestored } = $derived(sandbox.headline.value);
  /** The ID of a transaction that a restored client left open. Its sentence replaces the condition. */
  const leftOpenId = $derived.by(() => {
    const { name, values } = sandbox.headline.value.condition ?? {};
    if (!isRestored || name !== 'blocked' || values?.['isDecided'] === 'true') return undefined;
    const ids = labStore.sandboxProcesses.map(({ settings }) => settings.transactionalId);
    return ids.find((id) => id === values?.['transactionalId']);
  });
  const lastRun = $derived(opener.savedRuns.value?.lastVisit);
  const { headline, detail } = $derived(
    isRestored ? formatRestored() : moment ? formatMoment(moment, t) : formatInvitation(),
  );
  const { checker, partition, transactionalId, errorCode, endedBy, firstSequence } = $derived(
    moment?.values ?? {},
  );
  /** The usual causes of an error whose actual cause is not recorded. */
  const error = $derived(
    moment?.name === 'rejected' && !endedBy && !firstSequence
      ? formatErrorCode(Number(errorCode), translator)
      : undefined,
  );
  const nodes = $derived({
    client: `client:${moment?.processId}`,
    broker: checker === 'partition' ? `partition:${partition}` : `transaction:${transactionalId}`,
  });

  const identity = $derived(`${moment?.startSeq} ${moment?.processId}`);

  $effect(() => {
    void identity;
    untrack(() => sandbox.followHeadline());
  });

  function formatRestored(): ReturnType<typeof formatMoment> {
    const sentences = [
      t(labStore.sandboxProcesses.length > 0 ? 'status.restored.clients' : 'status.empty'),
      moment && transactionalId && formatHeadline(moment, t),
      leftOpenId && t('status.restored.open', { transactionalId: leftOpenId }),
    ];
    return {
      headline: t(sandbox.restoredTitle),
      detail: [{ text: sentences.filter(Boolean).join(' ') }],
    };
  }

  function formatInvitation(): ReturnType<typeof formatMoment> {
    const { bootstrap } = labWindow;
    const text = t(session.isRemote ? 'remoteLab.status.empty' : 'status.empty.detail', { bootstrap });
    // A client's card appears before its first moment.
    const invites = !labWindow.cursor.isPast || !hasClients;
    return { headline: t(invites ? 'status.empty' : 'status.none'), detail: invites ? [{ text }] : [] };
  }
</script>

<div class={['status', { stepped: sandbox.stepping.isActive }]}>
  <div class="space" role="status" aria-label={t('sandbox.status')}>
    <h2>{headline}</h2>
    <p>
      {#each detail as { text, target }}
        {#if target}
          <Phrase name={nodes[target]} colour={target === 'client' ? 'status-rejected' : undefined}
            ><b>{text}</b></Phrase
          >
        {:else}
          <TermText {text} />
        {/if}
      {/each}
      {error}
      {#if recipes.condition && !leftOpenId}
        <span class="condition"><TermText text={formatCondition(recipes.condition, t)} /></span>
      {/if}
    </p>
  </div>
  <div class="buttons">
    {#if isRestored && lastRun}
      <Button onclick={() => void opener.showSavedRun(lastRun)}>{t('savedRun.replay')}</Button>
      {#if lastRun.hasExperiment}
        <Button onclick={() => void labWindow.openSavedRerun(lastRun)}>{t('rerunDialog.action')}</Button>
      {/if}
    {/if}
    {@render children()}
  </div>
</div>

<style>
  .status {
    display: flex;
    flex: none;
    align-items: start;
    gap: 14px;
    padding-left: 4px;
    overflow-wrap: anywhere;
  }
  .buttons {
    display: contents;
  }
  h2 {
    font-size: var(--fs-headline);
    font-weight: var(--fw-strong);
    line-height: 1.3;
  }
  /* Room for two lines, so that the cards stay in place when the message changes. */
  p {
    min-height: 2lh;
    color: var(--text-2);
    font-size: var(--fs-read);
  }
  .condition {
    display: inline-block;
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  @media (max-width: 1099px) {
    .buttons {
      display: grid;
      gap: 4px;
    }
  }
  /* Room for a step's longest text, so that Deliver next stays under the pointer. */
  @media (max-width: 799px) {
    .stepped {
      min-height: 8.5rem;
    }
  }
</style>

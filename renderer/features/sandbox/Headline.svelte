<script lang="ts">
  /** The sandbox's latest moment, and what is still so. It does not depend on the selection. */
  import { type Snippet, untrack } from 'svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Phrase from '../../drawings/Phrase.svelte';
  import { formatErrorCode } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import TermText from '../../ui/terms/TermText.svelte';
  import { formatCondition, formatMoment } from '../story/moments/format-moment.ts';
  import { useSandbox } from './sandbox-store.svelte.ts';

  const { children }: { readonly children: Snippet } = $props();
  const labWindow = useLabWindow();
  const { labStore, session } = labWindow;
  const sandbox = useSandbox();
  const translator = useText();
  const { t } = translator;
  const hasClients = $derived(Boolean(labStore.system.value?.clients.length));
  /** Null once the user has removed every client that it could be about. */
  const moment = $derived.by(() => {
    const { moment } = sandbox.headline.value;
    return moment?.process && !hasClients && !sandbox.stepping.isActive ? null : moment;
  });
  const { headline, detail } = $derived(moment ? formatMoment(moment, t) : formatInvitation());
  const { checker, partition, transactionalId, errorCode, endedBy } = $derived(moment?.values ?? {});
  /** The usual causes of an error whose actual cause is not recorded. */
  const error = $derived(
    moment?.name === 'rejected' && !endedBy ? formatErrorCode(Number(errorCode), translator) : undefined,
  );
  const nodes = $derived({
    client: `client:${moment?.process}`,
    broker: checker === 'partition' ? `partition:${partition}` : `transaction:${transactionalId}`,
  });

  const identity = $derived(`${moment?.startSeq} ${moment?.process}`);

  $effect(() => {
    void identity;
    untrack(() => sandbox.followHeadline());
  });

  function formatInvitation(): ReturnType<typeof formatMoment> {
    const { bootstrap } = labWindow;
    const text = t(session.isRemote ? 'remoteLab.status.empty' : 'status.empty.detail', { bootstrap });
    // A program that has only connected has no moment yet.
    const invites = labWindow.cursor.isPast ? !hasClients : labStore.sandboxProcesses.length === 0;
    return { headline: t(invites ? 'status.empty' : 'status.none'), detail: invites ? [{ text }] : [] };
  }
</script>

<div class="status">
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
      {#if sandbox.condition}
        <span class="condition"><TermText text={formatCondition(sandbox.condition, t)} /></span>
      {/if}
    </p>
  </div>
  {@render children()}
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
</style>

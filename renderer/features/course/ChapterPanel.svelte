<script lang="ts">
  /** The claims of one chapter. It is a single tab stop: arrow keys move the selection and Enter runs the claim. */
  import type { Chapter, ClaimId } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Panel from '../../ui/Panel.svelte';
  import ClaimRow from './ClaimRow.svelte';

  interface Props {
    readonly chapter: Chapter;
    readonly claims: readonly ClaimId[];
  }

  const { chapter, claims }: Props = $props();
  const labWindow = useLabWindow();
  const { scenarios, selection } = labWindow;
  const text = useText();

  const shown = $derived(claims.filter((claim) => scenarios.isShown(claim)));
  const testedCount = $derived(claims.filter((claim) => scenarios.getClaimStatus(claim) !== 'notRun').length);
  const selectedClaim = $derived(selection.current?.kind === 'claim' ? selection.current.claim : null);
  const tabStop = $derived(
    selectedClaim !== null && shown.includes(selectedClaim) ? selectedClaim : shown[0],
  );
  let list: HTMLElement | undefined = $state();

  function onKeyDown(event: KeyboardEvent, claim: ClaimId): void {
    const index = shown.indexOf(claim);
    const targets: { [key: string]: number } = {
      ArrowDown: index + 1,
      ArrowUp: index - 1,
      Home: 0,
      End: shown.length - 1,
    };
    const targetIndex = targets[event.key];
    const next = targetIndex === undefined ? undefined : shown[targetIndex];
    if (next !== undefined) {
      selection.select({ kind: 'claim', claim: next });
      list?.querySelector<HTMLElement>(`[data-claim="${next}"]`)?.focus();
    } else if (event.key === 'Enter') void labWindow.runClaim(claim);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<Panel
  title={text.t(`scenarios.chapter.${chapter}`)}
  subtitle={text.t('scenarios.testedClaims', { testedCount, count: claims.length })}
  isFilled
>
  <div class="list" role="listbox" aria-label={text.t(`scenarios.chapter.${chapter}`)} bind:this={list}>
    {#each shown as claim (claim)}
      <ClaimRow
        {claim}
        isSelected={claim === selectedClaim}
        isTabStop={claim === tabStop}
        onKeyDown={(event) => onKeyDown(event, claim)}
      />
    {/each}
  </div>
</Panel>

<style>
  .list {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    padding: 3px 0;
  }
</style>

<script lang="ts">
  /** Every topic that an export can hold, each with a checkbox. */

  import type { ExportTopicView } from '#core/lab-api/views/snapshot-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import Label from '../../../drawings/labels/Label.svelte';
  import { Labels } from '../../../drawings/labels/labels.ts';
  import { formatTimestamp } from '../../../i18n/format-record.ts';
  import { formatBytes } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TextField from '../../../ui/controls/TextField.svelte';
  import KnownContent from '../../../ui/KnownContent.svelte';
  import { formatNames } from '../format-run.ts';

  /** The number of rows that are visible without scrolling. */
  const VISIBLE_ROWS = 5;
  const UNTICKED_NAMES_MAX = 2;
  /** The pixels that those names share. */
  const UNTICKED_WIDTH = 320;

  const { snapshots } = useLabWindow();
  const text = useText();
  const { t } = text;
  let filter = $state('');
  const all = $derived(snapshots.topics.value);
  /** One text, so that an append does not shorten every name again. */
  const allNames = $derived(all.map(({ name }) => name).join('/'));
  const labels = $derived(new Labels(allNames.split('/'), 'name'));
  // Sort by the default ticks instead of the current ones, so that a row does not move when the user ticks it.
  const shown = $derived(
    all
      .filter(({ name }) => name.toLowerCase().includes(filter.trim().toLowerCase()))
      .sort((a, b) => Number(snapshots.isDefault(b)) - Number(snapshots.isDefault(a))),
  );
  const unticked = $derived(all.filter(({ key }) => !snapshots.ticked.has(key)));
  /** A list is not shortened like a name, which would join the start of its first name to the end of its last. */
  const programLabels = $derived(
    new Labels(
      all.map(({ programs }) => programs.join(', ')),
      'content',
    ),
  );
  const areAllTicked = $derived(shown.every(({ key }) => snapshots.ticked.has(key)));

  function formatOrigin({ key, run, isExternal, isForeign, programs }: ExportTopicView): string {
    const origin = snapshots.recipe?.run.topics.includes(key)
      ? 'recipe'
      : run !== 'demo' && (isExternal || isForeign)
        ? 'external'
        : run;
    return origin
      ? t('export.origin', { origin, count: programs.length, programs: programs.join(', ') })
      : '';
  }

  function formatContents({ counts, sizeBytes, isDeleted, deletedAtMs }: ExportTopicView): string {
    if (isDeleted)
      return deletedAtMs
        ? t('export.deletedAt', { time: formatTimestamp(deletedAtMs, text, false).replace(/\.\d+$/, '') })
        : t('export.deleted');
    if (sizeBytes === null) return t('export.noLog');
    const size = sizeBytes < 0 ? t('known.unknown') : formatBytes(sizeBytes);
    return counts === null ? size : t('export.counts', counts);
  }

  /** Marks a deleted topic, because a ticked one can have its name. */
  function formatUnticked({ name, isDeleted }: ExportTopicView, width: number): string {
    const topic = labels.fit(name, width, { size: 13, font: 'ui' });
    return isDeleted && snapshots.ticked.has(name) ? t('export.deletedTopic', { topic }) : topic;
  }
</script>

<section aria-label={t('snapshots.topics')}>
  <div class="head">
    <span class="space">{t('snapshots.topics')}</span>
    {#if all.length > VISIBLE_ROWS || filter}
      <TextField
        type="search"
        size="header"
        isLabelHidden
        label={t('export.filter')}
        placeholder={t('export.filter')}
        bind:value={filter}
      />
    {/if}
    {#if shown.length > 0}
      <button type="button" class="link" onclick={() => snapshots.tick(shown, !areAllTicked)}>
        {t(areAllTicked ? 'export.selectNone' : 'export.selectAll')}
      </button>
    {/if}
  </div>
  <KnownContent known={snapshots.topics.known}>
    <div class="rows" style:--rows={VISIBLE_ROWS + 0.5}>
      {#each shown as topic (topic.key)}
        {const isTicked = $derived(snapshots.ticked.has(topic.key))}
        <label>
          <input type="checkbox" checked={isTicked} onchange={() => snapshots.tick([topic], !isTicked)}>
          <span class="mono"><Label text={topic.name} shorten={labels.fit} /></span>
          <span
            ><Label
              text={formatOrigin(topic)}
              shorten={programLabels.within(topic.programs.join(', '))}
            /></span
          >
          <span class="contents">{formatContents(topic)}</span>
        </label>
      {:else}
        <p>{t('word.none')}</p>
      {/each}
    </div>
    <!-- The unticked rows come last, where they can be scrolled out of view. -->
    <p class="unticked truncate">
      {#if unticked.length > 0}
        {const names = $derived(
          unticked
            .slice(0, UNTICKED_NAMES_MAX)
            .map((topic, _, { length }) => formatUnticked(topic, UNTICKED_WIDTH / length)),
        )}

        {t('export.unticked', { topics: formatNames({ names, more: unticked.length - names.length }, t) })}
      {/if}
    </p>
  </KnownContent>
</section>

<style>
  section {
    color: var(--text-2);
  }
  .head {
    display: flex;
    align-items: center;
    gap: 12px;
    padding-bottom: 6px;
    border-bottom: 1px solid var(--line);
    font-size: var(--fs-dense);
  }
  .rows {
    display: grid;
    grid-template-columns: auto minmax(0, 4fr) minmax(0, 3fr) minmax(max-content, 4fr);
    max-height: calc(var(--rows) * 32px);
    overflow-y: auto;
  }
  .rows > * {
    grid-column: 1 / -1;
  }
  label {
    display: grid;
    grid-template-columns: subgrid;
    align-items: center;
    border-bottom: 1px solid var(--line);
    cursor: pointer;
  }
  label > input {
    margin-inline: 4px;
  }
  /* Padding instead of gaps, so that a click anywhere on a row reaches its label. */
  label > span {
    height: 31px;
    padding: 0 4px;
    line-height: 31px;
  }
  :checked + span {
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  /* The line keeps its height, so that the rows do not move when the user ticks one. */
  .unticked {
    height: 22px;
    padding: 4px 4px 0;
  }
  .contents {
    text-align: end;
  }
</style>

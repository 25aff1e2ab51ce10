<script lang="ts">
  /** The form, progress and matches of a text search. */

  import { partitionName } from '#core/base/topic-partition.ts';
  import { formatContent } from '#core/format/record-content.ts';
  import type { SearchMatch } from '#core/inspect/views/record-views.ts';
  import JobProgressBar from '../../../app/connection/JobProgressBar.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import Label from '../../../drawings/labels/Label.svelte';
  import { Labels } from '../../../drawings/labels/labels.ts';
  import { formatFailure } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Dialog from '../../../ui/overlays/Dialog.svelte';
  import Table from '../../../ui/table/Table.svelte';
  import { createMonoColumn, createNumberColumn, type TableColumn } from '../../../ui/table/table-column.ts';
  import { useSearch } from './search-store.svelte.ts';

  const labWindow = useLabWindow();
  const search = useSearch();
  const text = useText();
  const ALL_TOPICS = '*';
  const { job, result } = $derived(search);
  const topics = $derived(new Set(labWindow.logs.partitions.value.map(({ topic }) => topic)));
  const keys = $derived(new Labels(result?.matches.map(({ key }) => formatContent(key)) ?? [], 'content'));
  const columns: readonly TableColumn<SearchMatch>[] = $derived([
    createMonoColumn(text.t('search.partition'), () => '', { cell: partitionCell }),
    createNumberColumn(text.t('logs.col.offset'), ({ offset }) => offset),
    { title: text.t('logs.col.status'), text: ({ verdict }) => text.t(`glyph.${verdict}`) },
    createMonoColumn(text.t('logs.col.key'), () => '', { cell: keyCell }),
    createMonoColumn(text.t('search.match'), formatMatch, { width: '100%' }),
  ]);
  /** Rows are keyed by index, because a corrupt log can repeat an offset. */
  const rowIndexes = $derived(new Map(result?.matches.map((match, index) => [match, index])));
  let selected: SearchMatch | undefined = $state.raw();

  /** Keeps few characters before the match, so that a narrow window shows it too. */
  function formatMatch({ field, excerpt }: SearchMatch): string {
    const start = Math.max(0, excerpt.toLowerCase().indexOf(result?.text.toLowerCase() ?? ''));
    const before = excerpt.slice(0, start).replace(/^.{8,}(.{8})$/su, '…$1');
    return text.t('search.excerpt', { field, excerpt: before + excerpt.slice(start) });
  }

  function open(match: SearchMatch | undefined): void {
    if (match === undefined) return;
    search.isOpen = false;
    void labWindow.openOffset({ topic: match.topic, partition: match.partition }, match.offset);
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void search.run(search.text, search.topic);
  }
</script>

{#snippet partitionCell(match: SearchMatch)}
  <div style:max-width="min(28ch, 15vw)">
    <Label text={partitionName(match)} shorten={labWindow.logs.topicLabels.fitPartition} />
  </div>
{/snippet}
{#snippet keyCell({ key }: SearchMatch)}
  <div style:max-width="min(24ch, 11vw)"><Label text={formatContent(key)} shorten={keys.fit} /></div>
{/snippet}

<Dialog
  bind:isOpen={search.isOpen}
  title={text.t('search.title')}
  description={text.t('search.description')}
  width={960}
  onClose={() => job.cancel()}
>
  <form onsubmit={submit}>
    <TextField label={text.t('search.text')} bind:value={search.text} isMono />
    <Select
      label={text.t('search.topic')}
      options={[
        { value: ALL_TOPICS, label: text.t('search.allTopics') },
        ...Array.from(topics, (value) => ({ value, label: value })),
      ]}
      value={search.topic ?? ALL_TOPICS}
      onChange={(topic) => void search.run(search.text, topic === ALL_TOPICS ? null : topic)}
    />
    <Button type="submit" kind="primary" disabled={search.text === ''}>{text.t('search.run')}</Button>
  </form>
  <JobProgressBar {job} label={text.t('search.title')} />
  {#if job.failure}
    <ErrorBlock isBar {...formatFailure(job.failure, text)} />
  {:else if job.wasCancelled}
    <p role="status">{text.t('search.cancelled')}</p>
  {:else if result}
    {const [failure] = $derived(result.failures)}
    <p role="status">
      {text.t(result.isTruncated ? 'search.truncated' : 'search.count', {
        count: result.matches.length,
        text: result.text,
        isPartial: String(failure !== undefined),
      })}
    </p>
    {#if result.matches.length > 0}
      <div class="matches">
        <Table
          label={text.t('search.title')}
          {columns}
          rows={result.matches}
          keyOf={(match) => String(rowIndexes.get(match))}
          isSelected={(match) => match === selected}
          onSelect={(match) => (selected = match)}
          onOpen={open}
        />
      </div>
    {/if}
    {#if failure}
      <div class="failures">
        <ErrorBlock
          isBar
          title={text.t('search.incomplete', { count: result.failures.length })}
          errorDetail={result.failures.map(partitionName).join(', ')}
          text={text.t('search.firstError', {
            count: result.failures.length,
            partition: partitionName(failure),
            reason: text.format(failure.reason),
          })}
        />
      </div>
    {/if}
  {/if}
  {#snippet actions()}
    <Button disabled={!result?.matches.some((match) => match === selected)} onclick={() => open(selected)}
      >{text.t('search.open')}</Button
    >
  {/snippet}
</Dialog>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 220px auto;
    gap: var(--gutter);
    align-items: end;
  }
  p {
    margin: 8px 0;
    overflow-wrap: anywhere;
  }
  .failures {
    margin-top: 8px;
  }
  .matches {
    display: flex;
    flex-direction: column;
    height: 40vh;
    border: 1px solid var(--line);
  }
</style>

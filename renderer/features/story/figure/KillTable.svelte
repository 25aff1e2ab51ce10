<script lang="ts">
  /** The outcomes of a kill at every moment. With `selected`, the user can choose a row. */
  import type { Scene } from '#core/lab-api/views/story-views.ts';
  import { Labels } from '../../../drawings/labels/labels.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import ResultCells from './ResultCells.svelte';
  import Verdict from './Verdict.svelte';

  interface Props extends Pick<Extract<Scene, { diagram: 'kills' }>, 'table' | 'footnote'> {
    selected?: number;
  }

  let { table, footnote, selected = $bindable() }: Props = $props();
  const text = useText();
  const id = $props.id();
  const { language } = $derived(text);
  const [killed, log, receives] = $derived(table.headers.map((header) => header[language]));
  const labels = $derived(
    new Labels(
      table.rows.flatMap(({ cells }) => cells.map(({ label }) => label)),
      'content',
    ),
  );
</script>

<div class="kills">
  <table>
    <thead>
      <tr>
        <th rowspan="2" scope="col">{killed}</th>
        <th rowspan="2" scope="col" class="log">{log}</th>
        <th colspan="2" scope="colgroup" class="group">{receives}</th>
      </tr>
      <tr>
        {#each table.columns as column}
          <th scope="col">{column[language]}</th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each table.rows as { title, detail, cells, laterCount, outcomes }, index}
        <tr class={{ selected: selected === index }}>
          <th scope="row">
            <svelte:element this={selected === undefined ? 'div' : 'label'} class="moment">
              {#if selected !== undefined}
                <input type="radio" name={id} value={index} bind:group={selected}>
              {/if}
              <span><b>{title[language]}</b><span class="detail">{detail[language]}</span></span>
            </svelte:element>
          </th>
          <td><ResultCells name={log ?? ''} {cells} {laterCount} fitLabel={labels.fit} wraps /></td>
          {#each outcomes as verdict}
            <td>
              <b><Verdict {verdict} /></b>
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  <p class="detail">{footnote?.[language]}</p>
</div>

<style>
  .kills {
    display: grid;
    flex: none;
    gap: 6px;
    margin-block: auto;
    overflow-x: auto;
    line-height: 1.3;
    overflow-wrap: normal;
  }
  table {
    border-spacing: 0;
  }
  th,
  td {
    padding: 6px;
    border-bottom: 1px solid var(--line);
    font-weight: normal;
    text-align: left;
  }
  thead th,
  .detail {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  :global([data-stage]) .kills {
    --fs-dense: 10.5px;
  }
  thead th {
    padding-block: 2px;
    vertical-align: bottom;
  }
  .log {
    width: 30%;
  }
  .group {
    border: 0;
  }
  td {
    font-size: var(--fs-dense);
  }
  td b {
    font-size: var(--fs-base);
    white-space: nowrap;
  }
  .selected {
    background: var(--accent-tint);
  }
  .moment {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .detail {
    display: block;
  }
</style>

<script lang="ts">
  /** Fills its parent with a diagram or with the table of the same data, above a footer that switches between them. */
  import type { Snippet } from 'svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ImageMenu from '../../images/ImageMenu.svelte';
  import { useDiagrams } from './diagrams-store.svelte.ts';

  interface Props {
    readonly label: string;
    /** The diagram's part of an image's file name. */
    readonly name: string;
    readonly children: Snippet;
    readonly table: Snippet;
    /** A remark in the footer. */
    readonly note?: Snippet | undefined;
    /** Buttons at the start of the footer. */
    readonly tools?: Snippet | undefined;
    readonly toMermaid?: (() => string) | undefined;
    /** The choices at the top of the image menu. */
    readonly imageOptions?: Snippet | undefined;
  }

  const { label, name, children, table, note, tools, toMermaid, imageOptions }: Props = $props();
  const text = useText();
  const diagrams = useDiagrams();
</script>

<figure class="diagram" aria-label={label}>
  <div class="content">{@render (diagrams.isTable ? table : children)()}</div>
  <div class="footer">
    {@render tools?.()}
    <div class="note">{@render note?.()}</div>
    <Button kind="quiet" size="small" keyHint="L" onclick={() => (diagrams.isTable = !diagrams.isTable)}>
      {text.t(diagrams.isTable ? 'diagram.showDiagram' : 'diagram.showTable')}
    </Button>
    {#if !diagrams.isTable}
      <ImageMenu {name} {toMermaid} options={imageOptions} />
    {/if}
  </div>
</figure>

<style>
  .diagram,
  .content {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }

  .diagram {
    height: 100%;
    margin: 0;
  }

  .footer {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 1px 4px 1px var(--pad-panel);
    border-top: 1px solid var(--line);
  }

  .note {
    flex: 1;
    min-width: 0;
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
</style>

<script lang="ts">
  /** Highlighted lines of code. In a parent of limited height, it scrolls to its marked line. */
  import type { CodeLine } from '#core/course/excerpts.ts';

  /** The positions after an opening parenthesis outside a comment, where a long line may wrap. */
  const BEFORE_ARGUMENTS = /(?<=\()(?!\))(?<!\/\/.*)/;

  const { lines }: { readonly lines: readonly CodeLine[] } = $props();

  /** Scrolls only the parent. `scrollIntoView` would also move the page. */
  function centreMarkedLine(listing: HTMLElement): void {
    void lines;
    const body = listing.parentElement;
    const line = listing.querySelector('mark');
    body?.scrollTo({ top: line ? line.offsetTop - (body.clientHeight - line.offsetHeight) / 2 : 0 });
  }
</script>

<code {@attach centreMarkedLine}>
  {#each lines as { indent, tokens, isMarked }}
    <svelte:element this={isMarked ? 'mark' : 'span'} class="line" style:--indent={indent}>
      {#each tokens as token}
        {#each token.text.split(BEFORE_ARGUMENTS) as part}
          <span
            class={{ comment: part.startsWith('//'), call: part.endsWith('(') }}
            style:color={token.colour}
            >{part}</span
          >
        {/each}
      {/each}
    </svelte:element>
  {/each}
</code>

<style>
  code {
    position: relative;
    flex: none;
    padding: var(--code-padding, 8px) 0;
    container-type: inline-size;
  }
  .line {
    display: block;
    min-height: 1lh;
    /* The gutter, the line's own indent, and a hanging indent for its continuation. */
    padding: 0 8px 0 calc(22px + (var(--indent) + 4) * 1ch);
    font-size: clamp(var(--fs-base), 1.3cqi, var(--fs-lead));
    line-height: var(--code-line-height, 1.6);
    text-indent: -4ch;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  .call::after {
    content: "\200b";
  }
  /* A comment that does not fit after its statement moves to the next row as a whole. */
  span + .comment {
    display: inline-block;
    text-indent: 0;
  }
  mark {
    position: relative;
    background: var(--accent-tint);
    box-shadow: inset 3px 0 var(--accent);
    font-weight: var(--fw-strong);
  }
  mark::before {
    position: absolute;
    top: calc(0.5lh - 5px);
    left: 8px;
    width: 8px;
    height: 10px;
    background: var(--accent);
    clip-path: polygon(0 0, 100% 50%, 0 100%);
    content: "";
    forced-color-adjust: none;
  }
</style>

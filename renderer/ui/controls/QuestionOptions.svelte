<script lang="ts" generics="O extends string">
  /** Lettered multiple-choice options. Once the correct option is known, it and any wrong choice are marked. */
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';

  interface Props {
    readonly options: readonly { readonly id: O; readonly label: string }[];
    readonly selectedOption: O | null;
    /** The correct option, or null until it is known. */
    readonly correctOption: O | null;
    readonly disabled: boolean;
    readonly onChoose: (option: O) => void;
    readonly columns?: number;
  }

  const { options, selectedOption, correctOption, disabled, onChoose, columns = 1 }: Props = $props();
  const text = useText();
  const LETTER_A_CHAR_CODE = 65;
</script>

<div class="options" style:--columns={columns}>
  {#each options as { id, label }, i (id)}
    <button
      type="button"
      class={{
        correct: id === correctOption,
        wrong: correctOption !== null && id === selectedOption && id !== correctOption,
      }}
      aria-pressed={id === selectedOption}
      {disabled}
      onclick={() => onChoose(id)}
    >
      <span class="key mono">{String.fromCharCode(LETTER_A_CHAR_CODE + i)}</span>
      <span>{label}</span>
      {#if id === correctOption}
        <Glyph name="holds" size={14} />
        <span class="sr-only">{text.t('question.correctOption')}</span>
      {/if}
    </button>
  {/each}
</div>

<style>
  .options {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: 6px;
  }
  button {
    display: grid;
    grid-template-columns: max(22px, 1.4em) minmax(0, 1fr) auto;
    gap: 8px;
    align-items: center;
    min-height: 36px;
    padding: 6px 9px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    background: var(--bg-2);
    text-align: left;
  }
  button:hover:enabled {
    background: var(--bg-3);
  }
  button:disabled {
    color: var(--text-2);
    cursor: default;
  }
  [aria-pressed="true"] {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
  .key {
    border: 1px solid var(--line-strong);
    border-radius: 4px;
    color: var(--text-3);
    font-size: var(--fs-dense);
    font-weight: var(--fw-strong);
    line-height: max(20px, 1.3em);
    text-align: center;
  }
  .correct {
    border-color: var(--status-committed);
    background: var(--status-committed-tint);
  }
  .wrong {
    border-color: var(--status-aborted);
    background: var(--status-aborted-tint);
  }
</style>

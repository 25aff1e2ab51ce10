<script lang="ts">
  /** The last few records that a consumer received, each with its transaction status if a lane still has it. */

  import { formatContent, formatRecordName } from '#core/format/record-content.ts';
  import type { RecordStatus } from '#core/inspect/views/log-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Glyph from '../glyphs/Glyph.svelte';
  import { GLYPH_BACKGROUNDS, GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
  import { joinNames } from '../object-names.ts';
  import { isTombstone } from '../record-facts.ts';
  import ShortName from '../ShortName.svelte';

  interface Props {
    /** Oldest first. */
    readonly records: readonly {
      readonly key: string | null;
      readonly value: string | null;
      readonly status: RecordStatus | undefined;
    }[];
    readonly shownMax?: number;
  }

  const { records, shownMax = 3 }: Props = $props();
  const { t } = useText();
</script>

<ul>
  {#each records.slice(-shownMax) as { key, value, status }}
    {@const isDeletion = isTombstone({ key, value })}
    <li
      class={{ tombstone: isDeletion }}
      data-names={joinNames(key, value)}
      title="{formatContent(key)} = {formatContent(value)}"
      style:color="var(--{GLYPH_COLOURS[status ?? 'plain']})"
      style:background={isDeletion ? undefined : `var(--${GLYPH_BACKGROUNDS[status ?? 'plain']})`}
    >
      {#if status && status !== 'plain'}
        <Glyph name={status} size={10} /><span class="sr-only">{t(`glyph.${status}`)}</span>
      {/if}
      <ShortName name={formatRecordName({ key, value })} />
      {#if isDeletion}
        <span class="sr-only">{t('lane.tombstone')}</span>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    gap: 3px;
    height: 26px;
  }
  li {
    position: relative;
    display: flex;
    align-items: center;
    gap: 3px;
    /* Equal shares, so that a long key does not squeeze out the short ones. */
    flex: 1 1 0;
    min-width: 0;
    max-width: max-content;
    padding-inline: 4px;
    border: 1px solid;
    border-radius: var(--r-1);
    font-size: var(--fs-dense);
    font-weight: var(--fw-strong);
  }
  .tombstone {
    border-style: dashed;
  }
</style>

<script lang="ts">
  /** The divider that marks the last stable offset in the log table. */
  import { useText } from '../../../i18n/use-text.svelte.ts';

  interface Props {
    readonly offset: number;
  }

  const { offset }: Props = $props();
  const text = useText();
</script>

<span class="lso"
  ><b class="mono" title={text.t('term.LSO')}>LSO {offset}</b><em>{text.t('logs.lsoLine')}</em></span
>

<style>
  .lso {
    display: flex;
    align-items: baseline;
    gap: 12px;
    font-size: var(--fs-micro);
    line-height: 1;
  }
  b {
    color: var(--offset-lso);
    font-weight: var(--fw-strong);
  }
  em {
    color: var(--text-2);
    font-style: normal;
  }
</style>

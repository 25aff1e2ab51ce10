<script lang="ts">
  /** The Step by step switch, Deliver next, and the number of waiting messages. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { useHighlight } from '../../../ui/controls/highlight.ts';
  import Switch from '../../../ui/controls/Switch.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';

  const { session } = useLabWindow();
  const { stepping } = useSandbox();
  const { t } = useText();
  const id = $props.id();
  const getHighlighted = useHighlight();
  const { isOn, target } = $derived(stepping.state);
  const count = $derived(stepping.waiting.length);
</script>

<fieldset aria-label={t('stepping.name')} disabled={!stepping.isEnabled}>
  <label
    for={id}
    title={t(session.lacks('faults') ? 'remoteLab.noFaults' : 'stepping.hint')}
    aria-current={getHighlighted?.() === 'startStepping' ? 'step' : undefined}
  >
    <Switch {id} {isOn} onToggle={() => stepping.toggle()} />{t('stepping.name')}
  </label>
  {#if stepping.isActive}
    <Button
      size="small"
      kind="primary"
      name="deliverNext"
      keyHint="→"
      aria-disabled={count === 0}
      onclick={() => stepping.deliverNext()}
      >{t('stepping.deliverNext')}</Button
    >
    <b>{t('stepping.count', { count })}</b>
  {/if}
  {#if isOn}
    {@const scope = target
      ? t('stepping.target', { name: target.transactionalId ?? toProcessLabel(target.process) })
      : t('stepping.noTarget')}
    <span class="truncate" title={scope}>{scope}</span>
  {/if}
</fieldset>

<style>
  fieldset,
  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 8px;
  }
  fieldset {
    min-width: 0;
    margin: 0 8px;
    padding: 0;
    border: 0;
  }
  label {
    min-height: var(--hit-min);
    border-radius: var(--r-3);
  }
  :disabled label {
    opacity: 0.6;
  }
  [aria-current] {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }
  span {
    max-width: 14rem;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
</style>

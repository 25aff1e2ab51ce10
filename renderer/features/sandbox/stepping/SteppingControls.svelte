<script lang="ts">
  /** The Step by step switch, Deliver next, and the number of waiting messages. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import { useHighlight } from '../../../ui/controls/highlight.ts';
  import Switch from '../../../ui/controls/Switch.svelte';
  import NextButton from '../next/NextButton.svelte';
  import { useNext } from '../next/next-store.svelte.ts';
  import { useRecipes } from '../recipes/recipe-store.svelte.ts';
  import { useSandbox } from '../sandbox-store.svelte.ts';

  const { session } = useLabWindow();
  const { stepping } = useSandbox();
  const { t } = useText();
  const id = $props.id();
  const getHighlight = useHighlight();
  const recipes = useRecipes();
  const next = useNext();
  const { isOn, target } = $derived(stepping.state);
  const count = $derived(stepping.waiting.length);
</script>

<fieldset aria-label={t('stepping.name')} disabled={!stepping.isEnabled}>
  <label
    for={id}
    title={t(session.lacks('faults') ? 'remoteLab.noFaults' : 'stepping.hint')}
    aria-current={getHighlight().ring?.startsWith('startStepping-') && !isOn ? 'step' : undefined}
  >
    <Switch {id} {isOn} onToggle={() => stepping.toggle()} />{t('stepping.name')}
  </label>
  {#if stepping.isActive}
    {#if !next.hasBar || (count > 0 && recipes.run && !recipes.isRunning)}
      <NextButton size="small" name="deliverNext">{t('stepping.deliverNext')}</NextButton>
    {/if}
    <span>{t('stepping.count', { count })}</span>
  {/if}
  {#if isOn && !recipes.isRunning}
    {const scope = $derived(
      target
        ? t('stepping.target', { name: target.transactionalId ?? toProcessLabel(target.process) })
        : t('stepping.noTarget'),
    )}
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
    outline: 2px solid var(--brand);
    outline-offset: 2px;
  }
  span {
    color: var(--text-2);
  }
  .truncate {
    max-width: 14rem;
    font-size: var(--fs-dense);
  }
</style>

<script lang="ts">
  /** The settings that matter in a lesson, and the form that runs it with other values. */
  import SlidersHorizontal from '@lucide/svelte/icons/sliders-horizontal';
  import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
  import type { LessonOutline, LessonPanel } from '#core/lab-api/views/lesson-views.ts';
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { toLabFailure } from '../../../app/connection/lab-session.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import { selectSharedSettings } from './lesson-pages.ts';
  import SettingsList from './SettingsList.svelte';

  interface Props {
    readonly run: ScenarioRunView;
    readonly lesson: LessonOutline;
    readonly labels: ScenarioText['parameters'];
    /** Undefined if the page has no diagram or chart. */
    readonly visiblePanels: readonly LessonPanel[] | undefined;
  }

  const { run, lesson, labels, visiblePanels }: Props = $props();
  const labWindow = useLabWindow();
  const { scenarios } = labWindow;
  const text = useText();
  /** Empty while the form is closed. */
  let fields: { readonly name: string; value: string }[] = $state([]);
  let failure: LabFailure | null = $state.raw(null);
  const parameters = $derived(
    Object.fromEntries(Object.entries(lesson.parameters ?? {}).map(([name, { value }]) => [name, value])),
  );
  const settings = $derived(
    visiblePanels && run.edits === null
      ? selectSharedSettings(lesson.settings, visiblePanels)
      : lesson.settings,
  );
  const isOpen = $derived(fields.length > 0);

  function toggle(): void {
    failure = null;
    fields = isOpen
      ? []
      : Object.entries({ ...lesson.settings, ...parameters, ...run.edits }).map(([name, value]) => ({
          name,
          value,
        }));
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    try {
      await scenarios.run(
        run.scenario,
        run,
        Object.fromEntries(fields.map(({ name, value }) => [name, value.trim()])),
      );
    } catch (error) {
      failure = toLabFailure(error);
    }
  }
</script>

<SettingsList {labels} settings={{ ...settings, ...parameters }} edits={run.edits} />
{#if run.edits !== null}
  <Button kind="quiet" size="small" onclick={() => void labWindow.runScenario(run.scenario, run)}>
    {text.t('lesson.customRun.reset')}
  </Button>
{/if}
<Button size="small" icon={SlidersHorizontal} aria-expanded={isOpen} onclick={toggle}>
  {text.t('lesson.customRun.open')}
</Button>
{#if isOpen}
  <form
    aria-label={text.t('lesson.customRun.open')}
    onsubmit={submit}
    {@attach (form) => form.querySelector<HTMLElement>('input, [aria-checked=true]')?.focus()}
  >
    <div class="fields">
      {#each fields as field (field.name)}
        {@const options = lesson.parameters?.[field.name]?.options}
        {#if options}
          {@const label = labels?.[field.name] ?? field.name}
          <span class="label">{label}</span>
          <SegmentedControl
            {label}
            isMono
            options={options.map((value) => ({ value, label: value }))}
            value={field.value}
            onChange={(value) => (field.value = value)}
          />
        {:else}
          <TextField label={field.name} isMono bind:value={field.value} />
        {/if}
      {/each}
      <Button type="submit" disabled={run.endedAtMs === null}>{text.t('lesson.customRun.run')}</Button>
    </div>
    {#if failure}
      <ErrorBlock
        isBar
        title={text.t(failure.code === 'CONFIG' ? 'lesson.customRun.invalid' : 'lesson.customRun.notStarted')}
        {...formatFailureDetails(failure, text)}
      />
    {/if}
  </form>
{/if}

<style>
  form {
    display: grid;
    flex: 100%;
    gap: 8px;
    margin-top: 6px;
    padding: 8px var(--pad-panel);
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
  .label {
    align-self: center;
  }
  .fields {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    justify-content: end;
    gap: 8px 12px;
  }
</style>

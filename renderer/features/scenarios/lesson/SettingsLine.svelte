<script lang="ts">
  /** The settings that matter in a lesson, and the form that runs it with other values. */
  import SlidersHorizontal from '@lucide/svelte/icons/sliders-horizontal';
  import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
  import type { LessonSettings } from '#core/lab-api/views/lesson-views.ts';
  import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { toLabFailure } from '../../../app/connection/lab-session.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import TextField from '../../../ui/controls/TextField.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import SettingsList from './SettingsList.svelte';

  interface Props {
    readonly run: ScenarioRunView;
    readonly defaults: LessonSettings;
  }

  const { run, defaults }: Props = $props();
  const labWindow = useLabWindow();
  const { scenarios } = labWindow;
  const text = useText();
  /** Empty while the form is closed. */
  let fields: { readonly name: string; value: string }[] = $state([]);
  let failure: LabFailure | null = $state.raw(null);
  const isOpen = $derived(fields.length > 0);

  function toggle(): void {
    failure = null;
    fields = isOpen
      ? []
      : Object.entries({ ...defaults, ...run.edits }).map(([name, value]) => ({ name, value }));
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

{#if Object.keys(defaults).length > 0}
  <SettingsList settings={defaults} edits={run.edits} />
  {#if run.edits !== null}
    <Button kind="quiet" size="small" onclick={() => void labWindow.runScenario(run.scenario, run)}>
      {text.t('lesson.trial.reset')}
    </Button>
  {/if}
  <Button size="small" icon={SlidersHorizontal} aria-expanded={isOpen} onclick={toggle}>
    {text.t('lesson.trial.open')}
  </Button>
{/if}
{#if isOpen}
  <form
    aria-label={text.t('lesson.trial.open')}
    onsubmit={submit}
    {@attach (form) => form.querySelector('input')?.focus()}
  >
    <div class="fields">
      {#each fields as field (field.name)}
        <TextField label={field.name} isMono bind:value={field.value} />
      {/each}
      <Button type="submit" disabled={run.endedAtMs === null}>{text.t('lesson.trial.run')}</Button>
    </div>
    {#if failure}
      <ErrorBlock
        isBar
        title={text.t(failure.code === 'CONFIG' ? 'lesson.trial.invalid' : 'lesson.trial.notStarted')}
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
  .fields {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    justify-content: end;
    gap: 8px 12px;
  }
</style>

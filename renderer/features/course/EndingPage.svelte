<script lang="ts">
  /** The last page of the course: saves an example project, first with one line missing, and opens Verify for it. */

  import { BROKEN_EXAMPLE, EXAMPLE_PROJECTS, type ExampleProject } from '#core/lab-api/course-outline.ts';
  import { PROJECT_APPLICATIONS } from '#core/lab-api/verify-contract.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import CommandBlock from '../../ui/CommandBlock.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  import { useVerify } from '../verify/verify-store.svelte.ts';
  import CodePanel from './code/CodePanel.svelte';
  import SaveProject from './code/SaveProject.svelte';

  const GOALS = ['break', 'pass'] as const;
  const { name: brokenName, removedLine, excerpt } = BROKEN_EXAMPLE;

  const labWindow = useLabWindow();
  const { course } = labWindow;
  const verify = useVerify();
  const { t } = useText();
  let goal: (typeof GOALS)[number] = $state('break');
  let project: ExampleProject = $state('java-processor');
  const name = $derived(goal === 'break' ? brokenName : project);
  const directory = $derived(course.savedExamples.get(name));

  function openVerify(): void {
    const settings =
      goal === 'break'
        ? { ...PROJECT_APPLICATIONS[excerpt.project], options: '--fail-fast' }
        : PROJECT_APPLICATIONS[project];
    verify.openForm({ ...settings, directory: directory ?? '' });
  }

  function runBundledExample(): void {
    labWindow.goTo('verify');
    void verify.start('faulty');
  }
</script>

<ScreenHeader title={t('ending.title')}>
  <Button onclick={() => course.showChapter()} {@attach (button) => button.focus()}
    >{t('claims.back')}</Button
  >
</ScreenHeader>
<div class="page">
  <p>{t('ending.about')}</p>
  {#if course.computer?.hasJava === false}
    <Panel title={t('ending.noJava')} isPadded>
      <div class="stack">
        <p>{t('ending.install')}</p>
        <Button kind="primary" onclick={runBundledExample}>{t('ending.bundled')}</Button>
      </div>
    </Panel>
  {/if}
  <div>
    <SegmentedControl
      label={t('ending.goal')}
      options={GOALS.map((value) => ({ value, label: t(`ending.goal.${value}`) }))}
      value={goal}
      onChange={(value) => (goal = value)}
    />
  </div>
  <Panel title={t('ending.save.title')} isPadded>
    <div class="stack">
      {#if goal === 'pass'}
        <SegmentedControl
          label={t('ending.project')}
          options={EXAMPLE_PROJECTS.map((value) => ({ value, label: t(`ending.project.${value}`) }))}
          value={project}
          onChange={(value) => (project = value)}
        />
      {/if}
      <p>{t(`ending.project.${name}.about`)}</p>
      {#if goal === 'break'}
        <div class="row">
          <CodePanel excerpt={{ ...excerpt, marked: [removedLine] }} />
        </div>
      {/if}
      <SaveProject {name} />
    </div>
  </Panel>
  <Panel title={t('ending.build.title')} isPadded>
    <div class="stack">
      <p>{t('ending.build')}</p>
      <CommandBlock command="mvn package" />
    </div>
  </Panel>
  <Panel title={t('ending.verify.title')} isPadded>
    <div class="stack">
      <p>{t(`ending.verify.${goal}`)}</p>
      <Button kind="primary" disabled={directory === undefined} onclick={openVerify}
        >{t('ending.openVerify')}</Button
      >
    </div>
  </Panel>
</div>

<style>
  .page {
    display: grid;
    grid-auto-rows: max-content;
    gap: var(--gutter);
    max-width: 900px;
    overflow-y: auto;
  }
  .stack {
    display: grid;
    justify-items: start;
    gap: 10px;
  }
  .row {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    width: 100%;
  }
  p {
    font-size: var(--fs-read);
    line-height: var(--lh-read);
    overflow-wrap: anywhere;
  }
</style>

<script lang="ts">
  /** A challenge's settings and Java listing, with the line that each process is executing. */
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import ArrowLeftRight from '@lucide/svelte/icons/arrow-left-right';
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import { tick } from 'svelte';
  import { listProgram } from '#core/lab-api/challenge-program.ts';
  import type { ChallengeView, InstanceView, Program } from '#core/lab-api/views/challenge-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';
  import Panel from '../../ui/Panel.svelte';

  interface Props {
    readonly challenge: ChallengeView;
    readonly program: Program;
    readonly instances: readonly InstanceView[];
    /** Makes the program editable. */
    readonly onEdit: ((program: Program) => void) | undefined;
  }
  type Step = Program['steps'][number];

  const DIRECTIONS = [
    { by: -1, icon: ArrowUp, label: 'challenge.moveUp' },
    { by: 1, icon: ArrowDown, label: 'challenge.moveDown' },
  ] as const;

  const { challenge, program, instances, onEdit }: Props = $props();
  const { t } = useText();
  /** A line that does not run could give the fix away, so it is listed only where it can be ticked. */
  const lines = $derived(
    listProgram(challenge, program).filter(({ step }) => onEdit || step?.isEnabled !== false),
  );

  const editable = $derived(challenge.settings.filter(({ choices }) => choices.length > 1));
  const fixed = $derived(challenge.settings.filter(({ choices }) => choices.length === 1));
  const findAlternative = ({ statement }: Step) => challenge.statements[statement]?.alternative;
  let list: HTMLElement | undefined = $state();

  /** Scrolls the panel to a line, but not a page in which the panel has its full height. */
  function reveal(line: HTMLElement): void {
    const body = line.closest('ol')?.parentElement;
    if (body && body.scrollHeight > body.clientHeight) line.scrollIntoView({ block: 'nearest' });
  }

  function toggle(step: Step): void {
    const steps = program.steps.with(program.steps.indexOf(step), { ...step, isEnabled: !step.isEnabled });
    onEdit?.({ ...program, steps });
  }

  /** Puts a step's alternative in its place, and gives the focus to the new line. */
  async function replace(step: Step, index: number): Promise<void> {
    const other = program.steps.find(({ statement }) => statement === findAlternative(step));
    if (other === undefined) return;
    const steps = program.steps
      .with(program.steps.indexOf(step), { ...other, isEnabled: true })
      .with(program.steps.indexOf(other), { ...step, isEnabled: false });
    onEdit?.({ ...program, steps });
    await tick();
    list?.children[index]?.querySelector('button')?.focus();
  }

  async function swap(step: Step, other: Step, button: HTMLButtonElement): Promise<void> {
    const { steps } = program;
    onEdit?.({ ...program, steps: steps.with(steps.indexOf(step), other).with(steps.indexOf(other), step) });
    // An element loses the focus when it is moved or disabled.
    await tick();
    (button.disabled ? button.closest('li')?.querySelector<HTMLElement>(':enabled') : button)?.focus();
  }
</script>

<Panel
  title={t('challenge.program')}
  subtitle={t(onEdit ? 'challenge.editable' : 'challenge.readOnly')}
  isFilled
>
  {#if editable.length > 0}
    <dl class="mono">
      {#each editable as { name, scope, choices } (name)}
        {const value = $derived(program.settings[name] ?? choices[0])}
        <div>
          <dt>{name} {scope === 'topic' || scope === 'cluster' ? t(`challenge.scope.${scope}`) : ''}</dt>
          <dd>
            {#if onEdit}
              <SegmentedControl
                label={name}
                options={choices.map((choice) => ({ value: choice, label: choice }))}
                {value}
                isMono
                onChange={(choice) =>
                  onEdit({ ...program, settings: { ...program.settings, [name]: choice } })}
              />
            {:else}
              {value}
            {/if}
          </dd>
        </div>
      {/each}
    </dl>
  {/if}
  <ol class="mono" bind:this={list}>
    {#each lines as { code, depth, step }, index (step?.statement ?? `fixed ${index}`)}
      {const here = $derived(instances.filter(({ statement }) => statement === step?.statement))}
      <li
        aria-current={here.length > 0 ? 'step' : undefined}
        class={{ muted: !step?.isEnabled }}
        style:--depth={depth}
        {@attach here.length > 0 && reveal}
      >
        {#if onEdit && step}
          {#if findAlternative(step) === undefined}
            <label
              ><input type="checkbox" checked={step.isEnabled} onchange={() => toggle(step)}>
              <span>{code}</span></label
            >
          {:else}
            <div class="replace">
              <IconButton
                icon={ArrowLeftRight}
                size="small"
                label={t('challenge.replace', { code })}
                onclick={() => replace(step, index)}
              />
            </div>
            <span>{code}</span>
          {/if}
          {#each program.steps.length > 1 ? DIRECTIONS : [] as { by, icon, label } (by)}
            {const other = $derived(lines[index + by]?.step)}
            <IconButton
              {icon}
              size="small"
              label={t(label, { code })}
              disabled={other === undefined}
              onclick={({ currentTarget }) => other && swap(step, other, currentTarget)}
            />
          {/each}
        {:else}
          <span>{code}</span>
          {#if here.length > 0}
            <b>← {here.map(({ process }) => process).join(', ')}</b>
          {/if}
        {/if}
      </li>
    {/each}
  </ol>
  <p>
    {t('challenge.fixedSettings')}
    {#each fixed as { name, choices } (name)}
      <code class="mono">{name}={choices[0]}</code>
    {/each}
  </p>
</Panel>

<style>
  dl,
  ol {
    margin: 0;
    padding: 6px 0;
    font-size: var(--fs-dense);
  }
  dl {
    display: grid;
    gap: 4px;
    border-bottom: 1px solid var(--line-strong);
  }
  dl div,
  li,
  label {
    display: flex;
    align-items: center;
  }
  dl div,
  label {
    min-height: 24px;
  }
  dl div {
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 8px;
    padding: 0 var(--pad-panel);
  }
  dt,
  .muted {
    color: var(--text-2);
  }
  li {
    padding: 0 6px 0 calc(var(--pad-panel) + var(--depth) * 1.5ch);
  }
  li[aria-current] {
    background: var(--status-open-tint);
  }
  label,
  span {
    flex: 1;
    gap: 6px;
  }
  span {
    padding: 1px 0;
    line-height: 1.3;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 2ch;
    padding: 6px var(--pad-panel);
    border-top: 1px solid var(--line-strong);
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  /* Centres the button on the column of checkboxes. */
  .replace {
    display: flex;
    margin-left: -5px;
  }
  input {
    flex: none;
    margin: 0;
  }
</style>

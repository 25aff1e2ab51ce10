<script lang="ts">
  /** The one-click faults of a client, and the button that opens the fault editor. */
  import type { ExternalClientView } from '#core/lab-api/views/client-views.ts';
  import type { FaultChoicesView } from '#core/lab-api/views/fault-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import FaultDialog from './FaultDialog.svelte';
  import { findPreset, holdsOffsetCommit, PRESETS } from './fault-rules.ts';
  import { useFaultToggle } from './fault-toggle.ts';
  import { useFaults } from './feature.ts';

  interface Props {
    readonly clientId: string;
    /** The process ID of an external instance, which can share its client.id with others. */
    readonly instance?: string | undefined;
    /** False for a consumer, to which the Produce faults do not apply. */
    readonly isProducer: boolean;
    /** Omit it unless the client is an external member of a group. */
    readonly offsetCommit?: ExternalClientView['offsetCommit'] | undefined;
    /** False with acks=0. */
    readonly expectsAcks?: boolean;
  }

  const { clientId, instance, isProducer, offsetCommit, expectsAcks = true }: Props = $props();
  const labWindow = useLabWindow();
  const { session } = labWindow;
  const { t } = useText();
  const faults = useFaults();
  const toggle = useFaultToggle();
  const rules = $derived(faults.value.rules.filter(({ rule }) => (rule.process ?? instance) === instance));
  /** The APIs, errors and ranges that the fault editor offers. Undefined while it is closed. */
  let choices: FaultChoicesView | undefined = $state.raw();

  async function openEditor(): Promise<void> {
    choices = await session.call('faults.choices', null);
  }
</script>

<fieldset aria-label={t('fault.title')} disabled={session.lacks('faults') || labWindow.cursor.isPast}>
  <span>{t(session.lacks('faults') ? 'remoteLab.noFaults' : 'fault.title')}</span>
  <div class="button-row">
    {#each isProducer ? PRESETS : [] as preset (preset.kind)}
      {const active = $derived(
        rules.find((fault) => fault.rule.match.clientId === clientId && findPreset(fault) === preset),
      )}
      <Button
        size="small"
        name="{preset.kind}-{clientId}"
        isPressed={active !== undefined}
        disabled={preset.kind === 'loseResponse' && !expectsAcks && active === undefined}
        title={t(`fault.hint.${preset.kind}`)}
        onclick={() =>
          toggle(
            { match: { api: preset.api, clientId }, action: { kind: preset.kind }, process: instance },
            active?.id,
          )}
      >
        {t(`fault.preset.${preset.kind}`)}
      </Button>
    {/each}
    {#if offsetCommit !== undefined}
      {const active = $derived(
        rules.find(
          (fault) => fault.rule.match.clientId === offsetCommit?.clientId && holdsOffsetCommit(fault),
        ),
      )}
      <Button
        size="small"
        isPressed={active !== undefined}
        disabled={offsetCommit === null}
        title={offsetCommit ? t('fault.hint.offsetCommit', offsetCommit) : t('fault.hint.noOffsetCommit')}
        onclick={() =>
          offsetCommit &&
          toggle({ match: offsetCommit, action: { kind: 'hold' }, process: instance }, active?.id)}
      >
        {t('fault.preset.offsetCommit')}
      </Button>
    {/if}
    <Button size="small" kind="quiet" aria-haspopup="dialog" onclick={() => labWindow.attempt(openEditor)}>
      {t('fault.more')}
    </Button>
  </div>
</fieldset>
{#if choices}
  <FaultDialog
    {clientId}
    {instance}
    api={isProducer ? 'Produce' : 'Fetch'}
    {choices}
    onClose={() => (choices = undefined)}
  />
{/if}

<style>
  fieldset {
    display: grid;
    gap: 2px;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  span {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
</style>

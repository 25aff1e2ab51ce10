<script lang="ts">
  /** The button that holds and releases replication. */
  import { HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { holdsReplication } from './fault-rules.ts';
  import { useFaultToggle } from './fault-toggle.ts';
  import { useFaults } from './feature.ts';

  const { cursor } = useLabWindow();
  const { t } = useText();
  const faults = useFaults();
  const toggle = useFaultToggle();
  const active = $derived(faults.value.rules.find(holdsReplication));
</script>

<Button
  size="small"
  name={active ? `releaseReplication-${active.id}` : 'holdReplication'}
  disabled={cursor.isPast}
  isPressed={active !== undefined}
  title={t('fault.hint.replication')}
  onclick={() => toggle(HOLD_REPLICATION, active?.id)}
>
  {t('fault.preset.replication')}
</Button>

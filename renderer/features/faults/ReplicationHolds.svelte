<script lang="ts">
  /** The buttons that hold and release replication and transaction markers. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { BROKER_HOLDS, findBrokerHold } from './fault-rules.ts';
  import { useFaultToggle } from './fault-toggle.ts';
  import { useFaults } from './feature.ts';

  const { cursor } = useLabWindow();
  const { t } = useText();
  const faults = useFaults();
  const toggle = useFaultToggle();
</script>

{#each BROKER_HOLDS as { name, rule } (name)}
  {@const active = faults.value.rules.find((fault) => findBrokerHold(fault) === name)}
  <Button
    size="small"
    {name}
    disabled={cursor.isPast}
    isPressed={active !== undefined}
    title={t(`fault.hint.${name}`)}
    onclick={() => toggle(rule, active?.id)}
  >
    {t(`fault.preset.${name}`)}
  </Button>
{/each}

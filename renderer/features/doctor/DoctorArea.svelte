<script lang="ts">
  /** The Doctor area: the diagnosis of the selected source, and the analysis of a client configuration. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Tabs from '../../ui/controls/Tabs.svelte';
  import DoctorScreen from './DoctorScreen.svelte';
  import DiagnosisScreen from './state/DiagnosisScreen.svelte';
  import { useDiagnosis } from './state/diagnosis-store.svelte.ts';

  const diagnosis = useDiagnosis();
  const text = useText();
  const TABS = ['state', 'config'] as const;
</script>

<div>
  <Tabs
    label={text.t('area.doctor')}
    tabs={TABS.map((id) => ({ id, label: text.t(`findings.tab.${id}`) }))}
    selected={diagnosis.tab}
    onSelect={(tab) => (diagnosis.tab = tab)}
  />
</div>
{#if diagnosis.tab === 'state'}
  <DiagnosisScreen />
{:else}
  <DoctorScreen />
{/if}

<style>
  div {
    display: flex;
    flex: none;
  }
</style>

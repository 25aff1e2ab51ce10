<script lang="ts">
  /** The Doctor area: the diagnosis of the selected source, the causes of a pasted error, and the analysis of a client configuration. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Tabs from '../../ui/controls/Tabs.svelte';
  import DoctorScreen from './DoctorScreen.svelte';
  import DiagnosisScreen from './state/DiagnosisScreen.svelte';
  import { useDiagnosis } from './state/diagnosis-store.svelte.ts';
  import ErrorScreen from './state/ErrorScreen.svelte';

  const diagnosis = useDiagnosis();
  const text = useText();
  const TABS = ['state', 'error', 'config'] as const;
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
{:else if diagnosis.tab === 'error'}
  <ErrorScreen />
{:else}
  <DoctorScreen />
{/if}

<style>
  div {
    display: flex;
    flex: none;
  }
</style>

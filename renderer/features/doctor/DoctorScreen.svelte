<script lang="ts">
  /** The config doctor: a properties editor and its analysis for the selected client version. */
  import { untrack } from 'svelte';
  import type { AnalyzedClientType } from '#core/config/analysis/formats/pasted-config.ts';
  import type { ClientProfile } from '#core/config/client/client-profile.ts';
  import { formatFailure } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  import ConfigFindings from './ConfigFindings.svelte';
  import { useDoctor } from './doctor-store.svelte.ts';
  import EffectiveSettings from './EffectiveSettings.svelte';
  import StartupResult from './StartupResult.svelte';

  const doctor = useDoctor();
  const text = useText();
  const PROFILES: readonly ClientProfile[] = ['2.x', '3.x', '4.x'];
  const CLIENTS: readonly AnalyzedClientType[] = ['producer', 'consumer'];
  const { result, failure } = $derived(doctor.query);
  const file = $derived(`${doctor.client}.properties`);

  $effect(() => untrack(() => void doctor.query.run()));
</script>

<ScreenHeader title={text.t('doctor.title')} subtitle={text.t('doctor.subtitle')}>
  <SegmentedControl
    label={text.t('doctor.client')}
    options={CLIENTS.map((value) => ({ value, label: text.t(`doctor.client.${value}`) }))}
    value={doctor.client}
    onChange={(client) => doctor.selectClient(client)}
  />
  <SegmentedControl
    label={text.t('doctor.profile')}
    options={PROFILES.map((value) => ({ value, label: value }))}
    value={doctor.profile}
    isMono
    onChange={(profile) => doctor.selectProfile(profile)}
  />
</ScreenHeader>
<div class="columns">
  <div class="column">
    <Panel title={file} isFilled>
      <textarea
        class="mono"
        spellcheck="false"
        autocomplete="off"
        aria-label={file}
        value={doctor.text}
        oninput={(event) => doctor.setText(event.currentTarget.value)}
      ></textarea>
    </Panel>
  </div>
  <div class="column">
    {#if failure}
      <ErrorBlock isBar {...formatFailure(failure, text)} />
    {:else if result}
      <StartupResult {result} />
      <ConfigFindings {result} />
    {/if}
  </div>
</div>
{#if result && result.starts !== null && !failure}
  <EffectiveSettings {result} />
{/if}

<style>
  .columns {
    display: grid;
    flex: 5 1 0;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    gap: var(--gutter);
    min-height: 0;
  }
  .column {
    display: flex;
    flex-direction: column;
    gap: var(--gutter);
    min-width: 0;
    min-height: 0;
  }
  textarea {
    flex: 1;
    padding: 10px 12px;
    border: 0;
    background: transparent;
    font-size: var(--fs-base);
    line-height: 1.6;
    resize: none;
  }
  textarea:focus-visible {
    outline-offset: -2px;
  }
  @media (max-width: 939px) {
    .columns {
      min-height: 24rem;
    }
  }
</style>

<script lang="ts">
  /** The effective configuration, with each value's source and its default in each client version. */
  import type { AnalyzedSetting, ConfigAnalysis } from '#core/config/analysis/analyze-config.ts';
  import { formatText } from '#core/format/record-content.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Panel from '../../ui/Panel.svelte';
  import Table from '../../ui/table/Table.svelte';
  import { createMonoColumn, type TableColumn } from '../../ui/table/table-column.ts';
  import { useDoctor } from './doctor-store.svelte.ts';

  interface Props {
    readonly result: ConfigAnalysis;
  }

  const { result }: Props = $props();
  const doctor = useDoctor();
  const text = useText();

  const rows = $derived(
    doctor.showsAll ? result.settings : result.settings.filter(({ source }) => source !== 'default'),
  );
  const columns: readonly TableColumn<AnalyzedSetting>[] = $derived([
    createMonoColumn(text.t('doctor.key'), ({ key }) => key, { width: '30%' }),
    createMonoColumn(text.t('doctor.value'), ({ value }) => formatValue(value)),
    { title: text.t('doctor.source'), text: formatSource, width: '16%' },
    ...(['2.x', '3.x', '4.x'] as const).map((profile) =>
      createMonoColumn(
        text.t('doctor.default', { profile }),
        ({ defaults }: AnalyzedSetting) =>
          defaults[profile].exists ? formatValue(defaults[profile].value) : '–',
        { isDim: true },
      ),
    ),
  ]);

  function formatValue(value: string | null): string {
    return value === null ? 'null' : formatText(value);
  }
  function formatSource({ source, given }: AnalyzedSetting): string {
    if (source !== 'changed' || given === null) return text.t(`doctor.source.${source}`);
    return text.t('doctor.source.changedFrom', { given });
  }
</script>

<div class="settings">
  <Panel title={text.t('doctor.effective')} count={rows.length} isFilled>
    {#snippet tools()}
      <Button
        size="small"
        kind="quiet"
        isPressed={doctor.showsAll}
        onclick={() => (doctor.showsAll = !doctor.showsAll)}
      >
        {text.t('doctor.showAll')}
      </Button>
    {/snippet}
    <Table label={text.t('doctor.effective')} {columns} {rows} keyOf={({ key }) => key} />
  </Panel>
</div>

<style>
  .settings {
    display: flex;
    flex: 4 1 0;
    flex-direction: column;
    min-height: 0;
  }
  @media (max-width: 939px) {
    .settings {
      min-height: 16rem;
    }
  }
</style>

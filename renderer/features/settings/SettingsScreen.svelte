<script lang="ts">
  /** The Settings area. Changes apply immediately. */

  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import CommandBlock from '../../ui/CommandBlock.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';
  import Panel from '../../ui/Panel.svelte';
  import ScreenHeader from '../../ui/ScreenHeader.svelte';
  import DiskUsage from './DiskUsage.svelte';
  import LanguageControl from './LanguageControl.svelte';
  import SettingRow from './SettingRow.svelte';

  const THEMES = ['system', 'light', 'dark'] as const;
  const { session, settings, panels, diagnostics } = useLabWindow();
  const { t } = useText();
</script>

<ScreenHeader title={t('area.settings')} />
<div class="panels">
  <Panel title={t('settings.appearance')}>
    <SettingRow name={t('bar.language')} help={t('settings.language.help')}><LanguageControl /></SettingRow>
    <SettingRow name={t('settings.theme')} help={t('settings.theme.help')}>
      <SegmentedControl
        label={t('settings.theme')}
        options={THEMES.map((value) => ({ value, label: t(`settings.theme.${value}`) }))}
        value={settings.theme}
        onChange={(theme) => settings.setTheme(theme)}
      />
    </SettingRow>
    <SettingRow name={t('keys.title')} help={t('settings.shortcuts.help')}>
      <Button onclick={() => (panels.isShortcutsOpen = true)}>{t('settings.shortcuts.show')}</Button>
    </SettingRow>
  </Panel>
  {#if session.lab}
    <Panel title={t('inspector.broker')}>
      <SettingRow name="bootstrap.servers" help={t('settings.bootstrap.help')}>
        <CommandBlock command={session.lab.bootstrap} />
      </SettingRow>
    </Panel>
    <Panel title={t('settings.data')}>
      {const { logDirectory } = $derived(session.lab)}
      {#if logDirectory !== null}
        <SettingRow name={t('settings.logFolder')} help={t('settings.logFolder.help')}>
          <CommandBlock command={logDirectory} />
        </SettingRow>
      {/if}
      <SettingRow
        name={t('settings.dataFolder')}
        help={t(logDirectory === null ? 'settings.dataFolder.help' : 'settings.dataFolder.helpWithoutLogs')}
      >
        <CommandBlock command={session.lab.dataDirectory} />
      </SettingRow>
      <SettingRow name={t('reset.action')} help={t('settings.reset.help')}>
        <Button kind="danger" onclick={() => (panels.isResetOpen = true)}>{t('reset.action')}</Button>
        <DiskUsage />
      </SettingRow>
    </Panel>
    <Panel title={t('settings.help')}>
      <SettingRow name={t('about.title')} help={t('settings.about.help')}>
        <Button onclick={() => (panels.isAboutOpen = true)}>{t('about.title')}</Button>
      </SettingRow>
      <SettingRow name={t('settings.diagnostics')} help={t('settings.diagnostics.help')}>
        <Button onclick={() => void diagnostics.save()}>{t('diagnostics.save')}</Button>
      </SettingRow>
    </Panel>
  {/if}
</div>

<style>
  .panels {
    display: grid;
    gap: var(--gutter);
    max-width: 1000px;
  }
</style>

<script lang="ts">
  /** Switches the language of the UI. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import SegmentedControl from '../../ui/controls/SegmentedControl.svelte';

  const { settings } = useLabWindow();
  const text = useText();
</script>

<SegmentedControl
  label={text.t('bar.language')}
  options={[
    { value: 'en', label: 'EN' },
    { value: 'ko', label: '한국어' },
  ]}
  value={settings.language}
  onChange={(language) => settings.setLanguage(language)}
/>

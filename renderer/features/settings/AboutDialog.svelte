<script lang="ts">
  /** Shows the versions, the licence, the data folder and the third-party notices. */
  import type { AboutView, LabView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import KeyValueList from '../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../ui/key-value-row.ts';
  import Dialog from '../../ui/overlays/Dialog.svelte';

  const { lab }: { readonly lab: LabView } = $props();
  const labWindow = useLabWindow();
  const { panels, session, diagnostics } = labWindow;
  const { t } = useText();
  let about: AboutView | undefined = $state.raw();
  /** The third-party notices. Undefined while they are hidden, and null if the build has none. */
  let notices: string | null | undefined = $state();

  void labWindow.attempt(async () => (about = await session.call('app.about', null)));

  async function toggleNotices(): Promise<void> {
    notices = notices === undefined ? await session.call('app.notices', null) : undefined;
  }
</script>

<Dialog bind:isOpen={panels.isAboutOpen} title={t('about.title')} description={t('about.body')} width={680}>
  <div class="content">
    <KeyValueList
      rows={[
        createMonoRow(t('about.version'), about?.version ?? null, { isCopyable: true }),
        createMonoRow(t('about.kafka'), `Apache Kafka ${lab.kafkaVersion}`),
        createMonoRow(t('about.runtime'), about?.runtimes.join(', ') ?? null),
        createMonoRow(t('about.system'), about?.system ?? null),
        createMonoRow(t('about.license'), about?.license ?? null),
        createMonoRow(t('settings.dataFolder'), lab.dataDirectory, { isCopyable: true }),
        lab.logDirectory !== null &&
          createMonoRow(t('settings.logFolder'), lab.logDirectory, { isCopyable: true }),
      ]}
    />
    <p>{t('about.trademark')}</p>
    {#if notices === null}
      <p role="status">{t('about.noNotices')}</p>
    {:else if notices !== undefined}
      <textarea class="mono" readonly rows="14" aria-label={t('about.notices')} value={notices}></textarea>
    {/if}
  </div>
  {#snippet actions()}
    <Button isPressed={notices !== undefined} onclick={() => void labWindow.attempt(toggleNotices)}>
      {t('about.notices')}
    </Button>
    <Button onclick={() => void diagnostics.save()}>{t('diagnostics.save')}</Button>
  {/snippet}
</Dialog>

<style>
  .content {
    display: grid;
    gap: 12px;
  }
  p,
  textarea {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  textarea {
    padding: 8px;
    border: 1px solid var(--line);
    border-radius: var(--r-2);
    background: var(--bg-1);
    resize: none;
  }
</style>

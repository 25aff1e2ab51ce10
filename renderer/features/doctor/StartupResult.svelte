<script lang="ts">
  /**
   * Shows whether the client starts and whether idempotence is enabled, for the selected and the other client versions.
   */

  import type { ConfigAnalysis } from '#core/config/analysis/analyze-config.ts';
  import type { IdempotenceStatus } from '#core/config/validation/idempotence.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Select from '../../ui/controls/Select.svelte';
  import TermText from '../../ui/terms/TermText.svelte';
  import { useDoctor } from './doctor-store.svelte.ts';

  interface Props {
    readonly result: ConfigAnalysis;
  }

  const { result }: Props = $props();
  const doctor = useDoctor();
  const text = useText();

  /** The option that keeps the active profiles of the input. A comma cannot be a profile's name. */
  const FROM_INPUT = ',';

  function formatIdempotence({ isOn, reason, because }: IdempotenceStatus): string {
    const status = text.t(isOn ? 'doctor.idempotent' : 'doctor.notIdempotent');
    // Omit the reason for a client log, which does not show whether a value was set explicitly.
    if (result.format === 'client-log' && reason !== 'disabled') return status;
    if (result.settings.find(({ key }) => key === 'enable.idempotence')?.source === 'spring') return status;
    return `${status} ${text.t(`doctor.idempotence.${reason}`, { because: because.join(', ') })}`;
  }
</script>

<section class={{ rejected: result.startupError !== null }} aria-live="polite">
  <h2>
    {#if result.starts === null}
      <Glyph name="depends" size={14} />
      {text.t('doctor.undetermined')}
    {:else}
      <Glyph name={result.starts ? 'holds' : 'fails'} size={14} />
      {text.t(result.starts ? 'doctor.starts' : 'doctor.rejected', { release: result.release })}
    {/if}
  </h2>
  {#if result.starts === null}
    {#if result.otherForm}
      <p>{text.t(`doctor.form.${result.otherForm}`)}</p>
    {/if}
    <p class="advice">{text.t('doctor.getLog')}</p>
  {:else}
    {const { format, client, profile } = $derived(result)}
    <p>
      {text.t(format === 'client-log' ? 'doctor.readAsLog' : 'doctor.readAs', { format, client, profile })}
    </p>
  {/if}
  {#if result.springProfiles}
    {const { active, available } = $derived(result.springProfiles)}
    {#if result.starts !== null}
      <p>{text.t('doctor.springProfiles', { profiles: active.join(', ') })}</p>
    {/if}
    <Select
      label={text.t('doctor.springProfile')}
      options={[
        { value: FROM_INPUT, label: text.t('doctor.springProfile.fromInput') },
        ...[...new Set([...available, 'default'])].map((value) => ({ value, label: value })),
      ]}
      value={doctor.springProfile ?? FROM_INPUT}
      isInline
      onChange={(value) => doctor.selectSpringProfile(value === FROM_INPUT ? undefined : value)}
    />
  {/if}
  {#if result.startupError}
    <code>{result.startupError.exception}: {result.startupError.sentence}</code>
    {#if result.startupError.cause}
      <code>Caused by: {result.startupError.cause.exception}: {result.startupError.cause.sentence}</code>
    {/if}
    {#if result.startupError.root}
      <code>Caused by: {result.startupError.root.exception}: {result.startupError.root.sentence}</code>
    {/if}
    {#if result.startupError.line !== null}
      <p>{text.t('doctor.onLine', { line: result.startupError.line })}</p>
    {/if}
  {:else if result.idempotence}
    <p class="idempotence">
      <Glyph name={result.idempotence.isOn ? 'holds' : 'depends'} size={12} />
      <TermText text={formatIdempotence(result.idempotence)} />
    </p>
    {#if result.isTransactional}
      <p>{text.t('doctor.transactional')}</p>
    {/if}
  {/if}
  <ul>
    {#each result.elsewhere as other (other.profile)}
      <li>
        <button type="button" class="link mono" onclick={() => doctor.selectProfile(other.profile)}>
          {other.profile}
        </button>
        {#if other.startupError}
          <Glyph name="fails" size={12} /> {text.t('doctor.elsewhere.rejected')}
        {:else}
          {#if other.idempotence}
            <Glyph name={other.idempotence.isOn ? 'holds' : 'depends'} size={12} />
            {text.t(other.idempotence.isOn ? 'doctor.idempotent' : 'doctor.notIdempotent')}
          {:else}
            <Glyph name="holds" size={12} /> {text.t('doctor.elsewhere.starts')}
          {/if}
          {#if other.differs.length > 0}
            {text.t('doctor.elsewhere.differs', { count: other.differs.length })}
          {/if}
        {/if}
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    display: flex;
    flex: none;
    flex-direction: column;
    gap: 8px;
    padding: 12px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
  .rejected {
    border-color: var(--status-aborted);
  }
  h2 {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: var(--fs-read);
    font-weight: var(--fw-strong);
  }
  code {
    color: var(--status-aborted);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
    user-select: text;
  }
  p,
  li {
    color: var(--text-2);
  }
  .advice {
    user-select: text;
  }
  .idempotence,
  li {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 20px;
  }
</style>

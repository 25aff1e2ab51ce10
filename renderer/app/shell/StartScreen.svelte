<script lang="ts">
  /** The screen of the first launch: the product's purpose and its three main uses. */
  import Fence from '@lucide/svelte/icons/fence';
  import FlaskConical from '@lucide/svelte/icons/flask-conical';
  import GraduationCap from '@lucide/svelte/icons/graduation-cap';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { useLabWindow } from '../lab-window.svelte.ts';

  const ENTRIES = [
    { area: 'course', icon: GraduationCap },
    { area: 'demo', icon: Fence },
    { area: 'sandbox', icon: FlaskConical },
  ] as const;
  const labWindow = useLabWindow();
  const { t } = useText();
</script>

<div class="start">
  <h1>{t('start.headline')}</h1>
  <ul>
    {#each ENTRIES as { area, icon: EntryIcon } (area)}
      <li>
        <button type="button" onclick={() => labWindow.goTo(area)}>
          <EntryIcon size={28} strokeWidth={1.5} aria-hidden="true" />
          <b>{t(`start.${area}`)}</b>
          <span>{t(`start.${area}.body`)}</span>
        </button>
      </li>
    {/each}
  </ul>
</div>

<style>
  .start {
    display: grid;
    gap: 40px;
    max-width: 900px;
    margin: auto;
    padding: 0 16px 48px;
  }
  h1 {
    font-size: var(--fs-display);
    font-weight: var(--fw-strong);
    line-height: 1.3;
    letter-spacing: -0.02em;
    text-align: center;
    text-wrap: balance;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(200px, 1fr));
    gap: 16px;
  }
  button {
    display: grid;
    align-content: start;
    gap: 8px;
    width: 100%;
    height: 100%;
    padding: 24px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    background: var(--bg-2);
    color: var(--brand);
    text-align: left;
  }
  button:hover {
    background: var(--bg-3);
  }
  b {
    color: var(--text-1);
    font-size: var(--fs-title);
  }
  span {
    color: var(--text-2);
    font-size: var(--fs-read);
    line-height: 1.45;
  }
</style>

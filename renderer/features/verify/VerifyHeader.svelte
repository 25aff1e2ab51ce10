<script lang="ts">
  /** The area's headline, with one sentence below it and the actions beside it. */
  import type { Snippet } from 'svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';

  interface Props {
    /** The application and its topics. */
    readonly subject?: string;
    readonly headline: string;
    readonly detail: string;
    readonly children: Snippet;
  }

  const { subject = '', headline, detail, children }: Props = $props();
  const { t } = useText();
</script>

<header>
  <div class="text">
    <div class="subject">
      <h1>{t('area.verify')}</h1>
      <span class="truncate" title={subject}>{subject}</span>
    </div>
    <h2 aria-live="polite">{headline}</h2>
    <p>{detail}</p>
  </div>
  {@render children()}
</header>

<style>
  header {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
    padding: 0 4px;
  }
  .text {
    flex: 1 1 400px;
    min-width: 0;
    overflow-wrap: anywhere;
    user-select: text;
  }
  .subject {
    display: flex;
    align-items: baseline;
    gap: 14px;
  }
  h1 {
    flex: none;
    font-size: var(--fs-base);
    font-weight: var(--fw-strong);
  }
  h2 {
    margin-top: 4px;
    font-size: var(--fs-headline);
    font-weight: var(--fw-strong);
    line-height: 1.3;
  }
  span,
  p {
    color: var(--text-2);
  }
  p {
    font-size: var(--fs-read);
    white-space: pre-wrap;
  }
</style>

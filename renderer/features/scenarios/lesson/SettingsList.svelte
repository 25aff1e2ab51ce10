<script lang="ts">
  /** Producer settings as `name=value` pairs. */
  import type { LessonSettings } from '#core/lab-api/views/lesson-views.ts';

  interface Props {
    readonly settings: LessonSettings;
    /** The user's values, which replace those in `settings` and are emphasised. */
    readonly edits: LessonSettings | null;
  }

  const { settings, edits }: Props = $props();
</script>

<span class="settings mono">
  {#each Object.entries(settings) as [name, value] (name)}
    <span class={{ edited: edits?.[name] !== undefined }}>{name}={edits?.[name] ?? value}</span>
  {/each}
</span>

<style>
  .settings {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
    color: var(--text-2);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
  }
  .edited {
    padding: 0 4px;
    border-radius: var(--r-1);
    background: var(--accent-tint);
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
</style>

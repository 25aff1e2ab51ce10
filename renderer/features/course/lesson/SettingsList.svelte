<script lang="ts">
  /** Producer configs as `name=value`, and a lesson's parameters with their labels. */
  import type { LessonSettings } from '#core/lab-api/views/lesson-views.ts';
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';

  interface Props {
    readonly settings: LessonSettings;
    /** The user's values, which replace those in `settings` and are emphasised. */
    readonly edits: LessonSettings | null;
    readonly labels?: ScenarioText['parameters'];
  }

  const { settings, edits, labels }: Props = $props();
</script>

<span class="settings">
  {#each Object.entries(settings) as [name, value] (name)}
    {@const label = labels?.[name]}
    <span class={{ mono: label === undefined, edited: edits?.[name] !== undefined }}
      >{label === undefined ? `${name}=` : `${label}: `}{edits?.[name] ?? value}</span
    >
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

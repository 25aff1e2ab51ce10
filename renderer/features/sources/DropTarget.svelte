<script lang="ts">
  /** Accepts files dropped anywhere in the window and shows a hint during the drag. An element with `data-drop-zone` takes its own. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';

  const { opener } = useLabWindow();
  const text = useText();
  let isDragging = $state(false);

  const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes('Files') ?? false;

  /** Also handles dragenter. Otherwise the browser discards a drop that comes before an element's first dragover. */
  function onOver(event: DragEvent): void {
    if (!hasFiles(event)) return;
    isDragging = true;
    event.preventDefault();
    if (event.dataTransfer) event.dataTransfer.dropEffect = 'copy';
  }

  function onLeave({ relatedTarget }: DragEvent): void {
    if (relatedTarget === null) isDragging = false;
  }

  function onDrop(event: DragEvent): void {
    isDragging = false;
    if (!hasFiles(event) || event.defaultPrevented) return;
    event.preventDefault();
    void opener.openDroppedFiles([...(event.dataTransfer?.files ?? [])]);
  }
</script>

<!-- A drag suppresses pointer events, so one shows that the drag has ended. -->
<svelte:window
  onpointermove={() => (isDragging = false)}
  ondragenter={onOver}
  ondragleave={onLeave}
  ondragover={onOver}
  ondrop={onDrop}
/>

{#if isDragging}
  <div class="target" data-dragging role="status"><p>{text.t('open.drop')}</p></div>
{/if}

<style>
  .target {
    position: absolute;
    inset: 6px;
    z-index: var(--z-toast);
    display: grid;
    place-items: center;
    border: 2px dashed var(--accent);
    border-radius: var(--r-3);
    background: var(--accent-tint);
  }
  /* Receives the drag in the whole window. A drop on an element that a live view has just replaced would be lost. */
  .target::before {
    content: "";
    position: fixed;
    inset: 0;
  }
  :global(body:has([data-dragging]) [data-drop-zone]) {
    z-index: calc(var(--z-toast) + 1);
    outline: 2px dashed var(--accent);
  }
  p {
    padding: 10px 16px;
    border-radius: var(--r-2);
    background: var(--bg-2);
    box-shadow: var(--shadow-2);
    font-size: var(--fs-lead);
    font-weight: var(--fw-medium);
  }
</style>

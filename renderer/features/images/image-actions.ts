import { tick } from 'svelte';
import { saveText } from '../../app/connection/save-text.ts';
import { useLabWindow } from '../../app/lab-window.svelte.ts';
import type { MessageKey } from '../../i18n/en.ts';

/** Commands that copy or save a diagram. They report their result in a toast and never reject. */
interface ImageActions {
  readonly copyPng: (element: HTMLElement) => Promise<void>;
  readonly saveSvg: (element: HTMLElement, name: string) => Promise<void>;
  readonly copyMermaid: (text: string) => Promise<void>;
}

type Converter = typeof import('./create-image.ts');

/** Returns the image commands. Call it during component initialisation. */
export function useImages(): ImageActions {
  const { toasts, labStore } = useLabWindow();

  /** Converts a diagram, after loading the lanes that have not been scrolled into view. */
  async function convert<T>(
    element: HTMLElement,
    pick: (converter: Converter) => (element: HTMLElement) => Promise<T>,
  ): Promise<T> {
    const create = pick(await import('./create-image.ts'));
    if (element.querySelector('[data-unread]') === null) return create(element);
    return labStore.withAllRecords(() => tick().then(() => create(element)));
  }

  function copyPng(element: HTMLElement): Promise<void> {
    // The clipboard receives a promise, because browsers allow the write only during the user's gesture.
    const png = convert(element, ({ createPng }) => createPng);
    return navigator.clipboard.write([new ClipboardItem({ 'image/png': png })]);
  }

  async function saveSvg(element: HTMLElement, name: string): Promise<void> {
    await saveText(name, 'svg', await convert(element, ({ createSvg }) => createSvg));
  }

  async function attempt(action: () => Promise<void>, failed: MessageKey, done?: MessageKey): Promise<void> {
    try {
      await action();
      if (done) toasts.add({ glyph: 'holds', title: '', titleKey: done });
    } catch (error) {
      toasts.add({ glyph: 'fails', title: '', titleKey: failed, text: String(error) });
    }
  }

  return {
    copyPng: (element) => attempt(() => copyPng(element), 'image.copyFailed', 'image.copied'),
    saveSvg: (element, name) => attempt(() => saveSvg(element, `fencepost-${name}`), 'image.saveFailed'),
    copyMermaid: (text) =>
      attempt(() => navigator.clipboard.writeText(text), 'image.copyFailed', 'image.mermaidCopied'),
  };
}

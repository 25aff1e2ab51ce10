import { saveText } from '../../app/connection/save-text.ts';
import { useLabWindow } from '../../app/lab-window.svelte.ts';
import type { MessageKey } from '../../i18n/en.ts';

/** Commands that copy or save a diagram. They report their result in a toast and never reject. */
interface ImageActions {
  readonly copyPng: (element: HTMLElement) => Promise<void>;
  readonly saveSvg: (element: HTMLElement, name: string) => Promise<void>;
  readonly copyMermaid: (text: string) => Promise<void>;
}

const loadConverter = () => import('./create-image.ts');

/** Returns the image commands. Call it during component initialisation. */
export function useImages(): ImageActions {
  const { toasts } = useLabWindow();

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

function copyPng(element: HTMLElement): Promise<void> {
  // The clipboard receives a promise, because browsers allow the write only during the user's gesture.
  const png = loadConverter().then(({ createPng }) => createPng(element));
  return navigator.clipboard.write([new ClipboardItem({ 'image/png': png })]);
}

async function saveSvg(element: HTMLElement, name: string): Promise<void> {
  const { createSvg } = await loadConverter();
  await saveText(name, 'svg', await createSvg(element));
}

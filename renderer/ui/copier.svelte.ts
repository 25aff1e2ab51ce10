const CONFIRMATION_MS = 1200;

/** Copies text to the clipboard and retains the source's key for 1.2 s, so that its button can show a confirmation. */
export class Copier {
  #key = $state<string | null>(null);
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Returns whether the item with this key was just copied. */
  isCopied(key: string): boolean {
    return this.#key === key;
  }

  async copy(text: string, key: string): Promise<void> {
    await navigator.clipboard.writeText(text);
    this.#key = key;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#key = null;
    }, CONFIRMATION_MS);
  }
}

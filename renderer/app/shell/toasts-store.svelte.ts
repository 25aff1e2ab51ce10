import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import type { ToastView } from '../../ui/overlays/toast-view.ts';

const SHOWN_MAX = 4;

/** Holds the most recent toast notifications. */
export class ToastsStore {
  shown: readonly ToastView[] = $state.raw([]);
  #count = 0;

  add(toast: Omit<ToastView, 'id'>): void {
    this.#count++;
    this.shown = [...this.shown, { ...toast, id: String(this.#count) }].slice(-SHOWN_MAX);
  }

  /** Shows a failed command's message and hint. */
  addFailure(failure: LabFailure): void {
    // Schema validation errors are not translated and are meant for API developers, so show a generic message.
    if (failure.code === 'BAD_INPUT' && failure.localizable.message.key === 'verbatim')
      this.add({ glyph: 'fails', title: '', titleKey: 'toast.badInput' });
    else this.add({ glyph: 'fails', title: '', failure });
  }

  close(id: string): void {
    this.shown = this.shown.filter((toast) => toast.id !== id);
  }
}

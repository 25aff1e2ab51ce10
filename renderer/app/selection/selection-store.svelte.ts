import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { FrameView } from '#core/lab-api/views/lab-views.ts';
import type { RecordTarget } from '../../drawings/record-target.ts';

export type SelectedItem =
  | { readonly kind: 'process'; readonly processId: string }
  | { readonly kind: 'frame'; readonly frame: FrameView }
  | { readonly kind: 'transaction'; readonly transactionalId: string }
  | RecordTarget
  | { readonly kind: 'archive'; readonly archiveId: string }
  | {
      readonly kind: 'epochEntry';
      readonly transactionalId: string;
      readonly producerId: number;
      readonly epoch: number;
    };

const HISTORY_MAX = 100;

/** Returns a key that is equal for two selections of the same item. */
export function getSelectionKey(selected: SelectedItem): string {
  switch (selected.kind) {
    case 'process':
      return `process ${selected.processId}`;
    case 'frame':
      return `frame ${selected.frame.frame}`;
    case 'transaction':
      return `transaction ${selected.transactionalId}`;
    case 'batch':
      return `batch ${selected.topic}-${selected.partition} ${selected.baseOffset}`;
    case 'archive':
      return `archive ${selected.archiveId}`;
    case 'rejectedWrite':
      return `rejectedWrite ${selected.id}`;
    case 'epochEntry':
      return `epochEntry ${selected.transactionalId} ${selected.producerId} ${selected.epoch}`;
  }
}

/** Holds the selected item and the back and forward history. */
export class SelectionStore {
  current: SelectedItem | null = $state.raw(null);
  #history: readonly SelectedItem[] = $state.raw([]);
  #index = $state(-1);
  #default: SelectedItem | null = null;

  /** The selected item, if a lane can show it. */
  get record(): RecordTarget | null {
    return this.current?.kind === 'batch' || this.current?.kind === 'rejectedWrite' ? this.current : null;
  }

  get canGoBack(): boolean {
    return this.#index > 0;
  }

  get canGoForward(): boolean {
    return this.#index < this.#history.length - 1;
  }

  select(selected: SelectedItem): void {
    const isSame = this.current !== null && getSelectionKey(this.current) === getSelectionKey(selected);
    this.current = selected;
    if (isSame) return;
    this.#history = [...this.#history.slice(0, this.#index + 1), selected].slice(-HISTORY_MAX);
    this.#index = this.#history.length - 1;
  }

  /** Selects an item that the screen chose rather than the user. */
  selectDefault(selected: SelectedItem): void {
    this.#default = selected;
    this.select(selected);
  }

  /** Clears the selection if it was made by `selectDefault`. */
  clearDefault(): void {
    if (this.current === this.#default) this.clear();
  }

  /** Selects a record of a batch, by default the first. */
  selectBatch({ topic, partition }: TopicPartition, baseOffset: number, offset = baseOffset): void {
    this.select({ kind: 'batch', topic, partition, baseOffset, offset });
  }

  clear(): void {
    this.current = null;
  }

  /** Removes matching items from the selection and its history. */
  removeWhere(matches: (selected: SelectedItem) => boolean): void {
    const { current } = this;
    if (current !== null && matches(current)) this.current = null;
    this.#index -= this.#history.slice(0, this.#index + 1).filter(matches).length;
    this.#history = this.#history.filter((item) => !matches(item));
  }

  back(): void {
    if (this.canGoBack) this.#goTo(this.#index - 1);
  }

  forward(): void {
    if (this.canGoForward) this.#goTo(this.#index + 1);
  }

  #goTo(index: number): void {
    this.#index = index;
    this.current = this.#history[index] ?? null;
  }
}

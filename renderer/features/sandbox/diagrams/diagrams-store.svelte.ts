import { createContext, untrack } from 'svelte';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
import { createAdaptiveView, type SourceView } from '../../../app/connection/live-view.svelte.ts';

/** Keeps the mounted diagrams up to date. Diagrams that are not on screen cost nothing. */
export class DiagramsStore {
  /** Whether diagrams are shown as tables. */
  isTable = $state(false);
  readonly #mounted = new Map<SourceView<unknown>, DiagramScope>();
  readonly #source: { readonly ref: SourceRef };

  constructor(source: { readonly ref: SourceRef }) {
    this.#source = source;
  }

  /** The views of the diagrams on screen. */
  get views(): readonly SourceView<unknown>[] {
    return [...this.#mounted.keys()];
  }

  get hasDiagram(): boolean {
    return this.#mounted.size > 0;
  }

  /**
   * Returns a view that reloads when its scope changes or new events arrive. Its value is null until the first load.
   * Call it during component initialisation.
   *
   * @param load Must take what it needs from its argument, not from props. It can run after the component's data has gone, and before
   *   Svelte has removed the component.
   */
  watch<S extends DiagramScope, T>(getScope: () => S, load: (scope: S) => Promise<T>): SourceView<T | null> {
    // Parents create equal scope objects on every update, so scopes are compared by value.
    const key = $derived(JSON.stringify(getScope()));
    let scope: S;
    const view = createAdaptiveView(this.#source, ({ at }) => load({ ...scope, at: scope.at ?? at }));
    $effect(() => {
      scope = JSON.parse(key);
      this.#mounted.set(view, scope);
      untrack(() => void view.reload());
      return () => this.#mounted.delete(view);
    });
    return view;
  }

  /** Schedules a reload of the diagrams that follow the latest events. */
  invalidate(): void {
    if (this.#source.ref.at !== undefined) return;
    for (const [view, scope] of this.#mounted) if (scope.at === undefined) view.invalidate();
  }
}

/** Gets and sets the `DiagramsStore` in the Svelte context. */
export const [useDiagrams, setDiagrams] = createContext<DiagramsStore>();

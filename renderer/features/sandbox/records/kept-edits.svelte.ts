import { SvelteMap } from 'svelte/reactivity';
import { isInstanceOf } from '#core/lab-api/instances.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import { withSessionStorage } from '../../../app/session-storage.ts';
import type { RecordsEditor } from './records-editor.svelte.ts';

/** Begins the sessionStorage key of each edit, so that one which exceeds the quota does not affect the others. */
const KEY_PREFIX = 'fencepost.edit ';

/** What a producer's last editor had and the lab has not: a `draft`, and the `pattern` that a list has replaced. */
interface KeptEdit extends Pick<RecordsEditor, 'processId' | 'draft' | 'pattern'> {
  /** See `KeptEdits.#lab`. */
  readonly lab: string;
}

/** Keeps each producer's edit for as long as the producer and the window exist, although a switch to another lab reloads the page. */
export class KeptEdits {
  readonly #labWindow: LabWindow;
  readonly #edits = new SvelteMap<string, KeptEdit>();

  constructor(labWindow: LabWindow) {
    this.#labWindow = labWindow;
    withSessionStorage((storage) => {
      for (const [key, text] of Object.entries(storage))
        if (key.startsWith(KEY_PREFIX)) this.#edits.set(key, JSON.parse(text));
    });
  }

  /** Returns the edit of a producer. Its instances share it, as they share their records. */
  find(processId: string): KeptEdit | undefined {
    const { labStore } = this.#labWindow;
    const own = labStore.findProcess(processId);
    return [...this.#edits.values()].find((edit) => {
      const other = labStore.findProcess(edit.processId);
      return edit.lab === this.#lab && own && other && isInstanceOf(own, other);
    });
  }

  /** Returns true if a draft has a mistake, apart from the one that an open editor has taken over. */
  hasMistake(scope: 'lab' | 'window', editor: RecordsEditor | null): boolean {
    const taken = editor && this.find(editor.processId);
    return [...this.#edits.values()].some(
      (edit) =>
        edit.draft?.rejected.length && edit !== taken && (scope === 'window' || edit.lab === this.#lab),
    );
  }

  /** Keeps what an editor has, in place of its producer's earlier edit. */
  keep({ processId, draft, pattern, isEdited }: RecordsEditor): void {
    if (!isEdited) return;
    const earlier = this.find(processId);
    if (earlier) this.#forget(earlier);
    const edit = { lab: this.#lab, processId, draft, pattern };
    this.#edits.set(toKey(edit), edit);
    withSessionStorage((storage) => storage.setItem(toKey(edit), JSON.stringify(edit)));
  }

  /** Forgets the edits of the producers and the labs that no longer exist. */
  async prune(): Promise<void> {
    if (this.#edits.size === 0) return;
    const { session } = this.#labWindow;
    const edits = [...this.#edits.values()];
    // The window's own list can be that of the past, or of another source.
    const listed = await session.call('producers.list', {}).catch(() => undefined);
    // The window prunes again when it has reconnected.
    if (listed === undefined) return;
    const otherLabs = ['1', '3', ...(session.lab?.remote ? ['remote'] : [])];
    const exists = ({ lab, processId }: KeptEdit) =>
      lab === this.#lab ? listed.value.some(({ id }) => id === processId) : otherLabs.includes(lab);
    for (const edit of edits) if (!exists(edit)) this.#forget(edit);
  }

  /** Names the present lab: by its number of brokers, unless it is temporary or remote. */
  get #lab(): string {
    const { lab, isRemote, brokerCount } = this.#labWindow.session;
    if (isRemote) return 'remote';
    return lab?.snapshotCopy ? `temporary ${lab.startedAtMs}` : String(brokerCount);
  }

  #forget(edit: KeptEdit): void {
    this.#edits.delete(toKey(edit));
    withSessionStorage((storage) => storage.removeItem(toKey(edit)));
  }
}

function toKey({ lab, processId }: KeptEdit): string {
  return `${KEY_PREFIX}${lab} ${processId}`;
}

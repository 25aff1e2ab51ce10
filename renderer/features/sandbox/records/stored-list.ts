import type { ListSetting } from '#core/lab-api/records/list-setting.ts';
import { LIST_RECORDS_MAX, type ListRecord } from '#core/lab-api/records/record-list.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';

/** A list with its records. If they all name one topic, that is `topic`, and they are without it. */
export interface StoredList extends ListSetting {
  readonly records: readonly ListRecord[];
  readonly topic: string | undefined;
}

/** Reads a list from the lab, page by page. */
export async function readStoredList(session: LabWindow['session'], list: ListSetting): Promise<StoredList> {
  const all: ListRecord[] = [];
  for (let from = -1; from < all.length && all.length < list.count;) {
    from = all.length;
    all.push(...(await session.call('producers.readList', { id: list.id, from, count: LIST_RECORDS_MAX })));
  }
  const topic = all.every((each) => each.topic === all[0]?.topic) ? all[0]?.topic : undefined;
  return {
    ...list,
    topic,
    records: topic === undefined ? all : all.map(({ topic: _, ...record }) => record),
  };
}

import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { GroupView, PartitionLagView } from '#core/lab-api/views/group-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { SourceView } from '../../app/connection/live-view.svelte.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';

const REFRESH_MS = 500;

interface Groups {
  readonly groups: readonly GroupView[];
  /** The chosen group or, if it does not exist, the first. */
  readonly shown?: GroupView | undefined;
  readonly lag: readonly PartitionLagView[];
  /** True if the source has no `__consumer_offsets` partition. */
  readonly isOffsetsTopicMissing?: boolean;
}

/** Holds the consumer groups and the lag of one of them. */
export class GroupsStore {
  readonly live: SourceView<Groups>;
  /** The result of the last load. The area's tab reads `live` only if this is set, because a load can scan the whole topic. */
  wasOffsetsTopicMissing = $state(false);
  #groupId: string | undefined;

  constructor(session: LabSession, source: SourceStore) {
    this.live = new SourceView(
      source,
      { groups: [], lag: [] },
      (ref) => this.#load(session, ref),
      REFRESH_MS,
    );
  }

  show(groupId: string): void {
    this.#groupId = groupId;
    void this.live.reload();
  }

  async #load(session: LabSession, ref: SourceRef): Promise<Groups> {
    const groups = await session.call('groups.list', ref);
    this.wasOffsetsTopicMissing = groups === null;
    if (groups === null) return { groups: [], lag: [], isOffsetsTopicMissing: true };
    const shown = groups.find(({ groupId }) => groupId === this.#groupId) ?? groups[0];
    this.#groupId = ref.at === undefined ? shown?.groupId : this.#groupId;
    return {
      groups,
      shown,
      lag: shown ? await session.call('groups.lag', { ...ref, groupId: shown.groupId }) : [],
    };
  }
}

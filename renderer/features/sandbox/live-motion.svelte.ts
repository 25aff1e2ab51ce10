import { untrack } from 'svelte';
import { isSamePartition } from '#core/base/topic-partition.ts';
import { FIGURE_NAMES_MAX } from '#core/lab-api/views/story-limits.ts';
import type { Scene } from '#core/lab-api/views/story-views.ts';
import type { SystemView } from '#core/lab-api/views/system-views.ts';
import type { LabWindow } from '../../app/lab-window.svelte.ts';
import { Player } from '../../drawings/player.svelte.ts';

type Picture = Pick<Extract<Scene, { diagram: 'system' }>, 'system' | 'lanes'>;

/** Returns a player of the sandbox's new messages. It is still in the past, under load and while messages wait. Call it during component initialisation. */
export function createLivePlayer({ labStore, session, cursor, source }: LabWindow): Player<Picture> {
  const player = new Player<Picture>();
  let latest: Picture | null = null;

  async function loadKeyframes({ system: { seq }, lanes }: Picture, { seq: at, links }: SystemView) {
    const partitions = links
      .flatMap(({ from, to, message }) => (message && message.seq > seq ? [from, to] : []))
      .flatMap((node) => /^partition:(.*)/.exec(node)?.[1] ?? [])
      .slice(0, FIGURE_NAMES_MAX);
    const figure = { diagram: 'system', panels: [{ clientIds: [], topics: [], partitions }] } as const;
    const { motion } = await session.call('story.scene', {
      ...source.cluster.ref,
      at,
      figure,
      previous: { seq, figure },
    });
    return (motion?.keyframes ?? []).flatMap(({ picture, messages }) => {
      if (picture.diagram !== 'system' || messages.length === 0) return [];
      const merged = lanes.map((lane) => picture.lanes.find((each) => isSamePartition(each, lane)) ?? lane);
      return { picture: { ...picture, lanes: merged }, messages };
    });
  }

  $effect.pre(() => {
    const [before, system] = [latest, cursor.isPast ? null : labStore.system.value];
    latest = system && { system, lanes: labStore.lanes.value };
    const sentSeq = system?.messages.at(-1)?.seq;
    if (!before || !system || sentSeq === undefined || before.system.protocol || system.protocol)
      player.finish();
    // A short program ends seconds before its messages have been played, and the headline already has its result.
    else if (listLeft(system).some((id) => !listLeft(before.system).includes(id))) player.finish();
    else if (sentSeq > before.system.seq)
      untrack(() => void player.playLoaded(before, () => loadKeyframes(before, system)));
  });
  return player;
}

/** Returns the IDs of the external clients that have closed their last connection. */
function listLeft({ clients }: SystemView): string[] {
  return clients.filter(({ status }) => status === 'left' || status === 'fencedAndLeft').map(({ id }) => id);
}

/** Returns the view of a keyframe with the present's cards, topics and brokers, so that their controls never wait for the player. */
export function keepControls(present: SystemView, keyframe = present): SystemView {
  if (keyframe === present) return present;
  const clients = present.clients.map(
    (client) => keyframe.clients.find(({ id }) => id === client.id) ?? client,
  );
  return { ...keyframe, clients, topics: present.topics, brokers: present.brokers };
}

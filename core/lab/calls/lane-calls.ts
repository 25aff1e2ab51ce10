import { PRESENT } from '#core/history/timeline.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { Lab } from '../lab.ts';
import { listLaneMembers } from '../views/consumer-views.ts';
import { listDuplicates, toRejectedWriteView } from '../views/write-views.ts';
import {
  type NamespaceHandlers,
  readRecording,
  readWithSequence,
  requirePresentLab,
} from './handler-support.ts';

/** Returns the handlers that show partitions as lanes. */
export function createLaneCalls(lab: Lab): NamespaceHandlers<'lanes' | 'rejectedWrites'> {
  const { bus } = lab;
  const { metadata } = lab.cluster;
  return {
    'lanes.list': ({ topics, recordsMax, ...ref }) =>
      readWithSequence(bus, () => {
        requirePresentLab(lab, ref);
        const topicNames = topics.length === 0 ? lab.topicNames() : topics;
        for (const topic of topicNames) lab.watch(topic);
        const groups = metadata.groups();
        return Promise.all(
          topicNames
            .flatMap((topic) => metadata.partitions(topic))
            .map(async (log) => {
              const lane = await lab.lanes.read(log, recordsMax);
              if (lab.workspaces.findOwner(lane.topic) !== 'sandbox') return lane;
              return {
                ...lane,
                members: listLaneMembers(log, lane.fromOffset, lab.processes.all(), groups),
                duplicates: listDuplicates(lab.history.partitions.find(lane), lane.fromOffset, PRESENT),
              };
            }),
        );
      }),
    'rejectedWrites.find': async ({ id, ...ref }) => {
      const write = (await readRecording(lab, ref))?.history.rejections.find(id);
      return write ? { ...write, id } : null;
    },
    'rejectedWrites.withoutLane': (ref) =>
      requirePresentLab(lab, ref)
        .history.rejections.listLatest()
        .filter(({ clientId }) => !lab.workspaces.isTemporaryClient(clientId))
        .filter((write) => isInternalTopic(write.topic) || metadata.partition(write) === undefined)
        .map(toRejectedWriteView),
  };
}

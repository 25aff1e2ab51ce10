import type { RejectedWrite } from '#core/history/entry.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { isExternalProcess } from '#core/lab-api/process-id.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { Lab } from '../lab.ts';
import { listLaneMembers } from '../views/consumer-views.ts';
import { listDuplicates, listRepeatedContents, toRejectedWriteView } from '../views/write-views.ts';
import { type NamespaceHandlers, readRecording, readWithSequence } from './handler-support.ts';

/** Returns the handlers that show partitions as lanes. */
export function createLaneCalls(lab: Lab): NamespaceHandlers<'lanes' | 'rejectedWrites'> {
  return {
    'lanes.list': ({ topics, recordsMax, ...ref }) =>
      readWithSequence(lab.bus, async () => {
        const { lab: owner, state } = await lab.getSource(ref);
        if (owner === undefined || state === undefined) return [];
        const { history, metadata, at } = state;
        const workspaces = new Map(state.listTopics().map(({ name, workspace }) => [name, workspace]));
        const names = topics.length === 0 ? [...workspaces.keys()].sort() : topics;
        if (at === PRESENT) for (const topic of names) owner.watch(topic);
        const groups = metadata.groups();
        return Promise.all(
          names
            .flatMap((topic) => metadata.partitions(topic))
            .map(async (log) => {
              const lane = await owner.lanes.read(log, recordsMax, state);
              if (owner !== lab) return { ...lane, duplicates: listRepeatedContents(lane.batches) };
              if (workspaces.get(lane.topic) === 'demo') return lane;
              return {
                ...lane,
                members: listLaneMembers(log, lane.fromOffset, groups, state),
                duplicates: listDuplicates(history.partitions.find(lane, at), lane.fromOffset, at),
              };
            }),
        );
      }),
    'rejectedWrites.find': async ({ id, ...ref }) => {
      const write = (await readRecording(lab, ref))?.history.rejections.find(id);
      return write && id <= (ref.at ?? PRESENT) ? { ...write, id } : null;
    },
    'rejectedWrites.withoutLane': async (ref) => {
      const { lab: owner, state } = await lab.getSource(ref);
      if (owner === undefined || state === undefined) return [];
      const { history, metadata, at } = state;
      const isUsers = ({ process, clientId }: RejectedWrite): boolean =>
        process === null || isExternalProcess(process)
          ? !owner.workspaces.isTemporaryClient(clientId)
          : history.processes.find(process, at)?.workspace === 'sandbox';
      return history.rejections
        .listLatest(at)
        .filter(
          (write) =>
            isUsers(write) && (isInternalTopic(write.topic) || metadata.partition(write) === undefined),
        )
        .map(toRejectedWriteView);
    },
  };
}

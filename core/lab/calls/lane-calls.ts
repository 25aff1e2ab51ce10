import type { RejectedWrite } from '#core/history/entry.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { isExternalProcess } from '#core/lab-api/process-id.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { Lab } from '../lab.ts';
import { listLanes } from '../views/source-lanes.ts';
import { toRejectedWriteView } from '../views/write-views.ts';
import { type NamespaceHandlers, readRecording, readWithSequence } from './handler-support.ts';

/** Returns the handlers that show partitions as lanes. */
export function createLaneCalls(lab: Lab): NamespaceHandlers<'lanes' | 'rejectedWrites'> {
  return {
    'lanes.list': ({ topics, recordsMax, ...ref }) =>
      readWithSequence(lab.bus, async () => {
        const source = await lab.getSource(ref);
        const listAll = () => source.state?.listTopics().map(({ name }) => name) ?? [];
        if (source.at === PRESENT)
          for (const topic of topics.length === 0 ? listAll() : topics) source.lab?.watch(topic);
        return listLanes(source, { topics, recordsMax });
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

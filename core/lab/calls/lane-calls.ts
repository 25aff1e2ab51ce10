import { isExternalProcess } from '#core/base/external-process.ts';
import type { RejectedWrite } from '#core/history/entry.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { listLanes } from '../views/source-lanes.ts';
import { toRejectedWriteView } from '../views/write-views.ts';
import type { SourceQueries } from './source-queries.ts';

/** The queries that show partitions as lanes. */
export const LANE_QUERIES: SourceQueries<'lanes' | 'rejectedWrites'> = {
  'lanes.list': async ({ topics, recordsMax }, { getSource }) => {
    const source = await getSource();
    const listAll = () => source.state?.listTopics().map(({ name }) => name) ?? [];
    if (source.at === PRESENT)
      for (const topic of topics.length === 0 ? listAll() : topics) source.lab?.watch(topic);
    return { seq: source.lastSeq, value: await listLanes(source, { topics, recordsMax }) };
  },
  'rejectedWrites.find': async ({ id, at = PRESENT }, { readRecording }) => {
    const write = (await readRecording())?.history.rejections.find(id);
    return write && id <= at ? { ...write, id } : null;
  },
  'rejectedWrites.withoutLane': async (_, { getSource }) => {
    const { lab: owner, state } = await getSource();
    if (owner === undefined || state === undefined) return [];
    const { history, metadata, at } = state;
    const isUsers = ({ processId, clientId }: RejectedWrite): boolean =>
      processId === null || isExternalProcess(processId)
        ? !owner.workspaces.isTemporaryClient(clientId)
        : history.processes.find(processId, at)?.workspace === 'sandbox';
    return history.rejections
      .listLatest(at)
      .filter(
        (write) =>
          isUsers(write) && (isInternalTopic(write.topic) || metadata.partition(write) === undefined),
      )
      .map(toRejectedWriteView);
  },
};

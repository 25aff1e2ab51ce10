import { isExternalProcess } from '#core/base/external-process.ts';
import type { RejectedWrite } from '#core/history/entry.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { chooseReadTopics, listLanes } from '../views/source-lanes.ts';
import { addLaneCauses } from '../views/system/causes.ts';
import { toRejectedWriteView } from '../views/write-views.ts';
import type { SourceQueries } from './source-queries.ts';

/** The queries that show partitions as lanes. */
export const LANE_QUERIES: SourceQueries<'lanes' | 'rejectedWrites'> = {
  'lanes.list': async ({ topics, drawnTopics, recordsMax }, { getSource }) => {
    const source = await getSource();
    const { lab, state, lastSeq: seq } = source;
    const readTopics = state && drawnTopics && chooseReadTopics(state, drawnTopics, recordsMax);
    const listAll = () => state?.listTopics().map(({ name }) => name) ?? [];
    if (source.at === PRESENT)
      for (const topic of topics.length === 0 ? listAll() : topics)
        if (readTopics?.has(topic) ?? true) lab?.watch(topic);
    const lanes = await listLanes(source, { topics, recordsMax, readTopics });
    // An open recipe shows its cause as its slides do.
    const recipe = lab?.recipes.find(({ endSeq }) => endSeq === undefined);
    return {
      seq,
      value: lanes.map((lane) =>
        state && recipe?.topics.includes(lane.topic) ? addLaneCauses(state, lane) : lane,
      ),
    };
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

/** Gives the records of a diagram the previews that they have in their lanes, so that a record has one label everywhere. */
import { isSamePartition, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { RecordPreview } from '#core/events/sent-batch.ts';
import type { RecordView } from '#core/inspect/views/record-views.ts';
import { LANE_RECORDS } from '#core/lab-api/views/lab-views.ts';
import type { LabState } from '../recording/lab-state.ts';
import type { DrawnSource } from './drawn-source.ts';
import { LANES_MAX, listLanes } from './source-lanes.ts';
import { listTruncations } from './write-views.ts';

type Position = TopicPartition & { readonly offset: number };

/**
 * Replaces each cut preview that a view has from the history with that of the stored record, if a lane has it. Contents that an export
 * has omitted or redacted are not cut, so they stay as they are.
 */
export async function takeStoredPreviews<View>(
  view: View,
  getSource: () => Promise<DrawnSource>,
  recordsMax = LANE_RECORDS,
): Promise<View> {
  const cut = new Set<RecordPreview>();
  mapRecords(view, (record) => {
    if (record.key?.includes('…') || record.value?.includes('…')) cut.add(record);
    return record;
  });
  if (cut.size === 0) return view;
  const source = await getSource();
  // A lesson's records differ at their start. A read from a remote cluster waits during an outage, which is when its diagrams matter.
  if (source.state === undefined || source.isLesson || source.logs.files === undefined) return view;
  const positions = new Map(
    [...listSent(source.state, cut), ...listReported(source.state)].filter(([record]) => cut.has(record)),
  );
  const topics = [...new Set([...positions.values()].map(({ topic }) => topic))];
  const stored = new Map<string, RecordView>();
  for (const topic of topics)
    for (const lane of await listLanes(source, { topics: [topic], recordsMax, lanesMax: LANES_MAX }))
      for (const record of lane.batches.flatMap(({ records }) => records))
        if (!record.removedBy) stored.set(toId({ ...lane, offset: record.offset }), record);
  return mapRecords(view, (record) => {
    const position = positions.get(record);
    const found = position && stored.get(toId(position));
    return found ? { ...record, key: found.key, value: found.value, isCompared: found.isCompared } : record;
  });
}

function toId(position: Position): string {
  return `${partitionName(position)} ${position.offset}`;
}

/** Locates the records of requests. A lost, repeated or rejected one has the position of a stored record with the same contents. */
function listSent(
  { history, at }: LabState,
  wanted: ReadonlySet<RecordPreview>,
): [RecordPreview, Position][] {
  const all = history
    .listEntries(at)
    .filter((entry) => entry.kind === 'requestReceived')
    .flatMap(({ request }) => request.attempts);
  // A view has the records of a few requests, and the history has thousands.
  const own = new Set(all.filter(({ sent }) => sent.records.some((record) => wanted.has(record))));
  const crcs = new Set([...own].flatMap(({ sent }) => sent.recordCrcs ?? []));
  const attempts = all.filter((each) => own.has(each) || each.sent.recordCrcs?.some((crc) => crcs.has(crc)));
  const records = attempts.flatMap(({ sent, copy }) => {
    const { topic, partition } = sent;
    const isStored =
      copy?.partition === history.partitions.find(sent, at) && copy?.partition.isOnLeader(copy, at);
    return sent.records.map((record, index) => ({
      record,
      // Older log snapshots have no checksums.
      contents: sent.recordCrcs?.[index] === undefined ? record : `${topic} ${sent.recordCrcs[index]}`,
      position: copy && isStored ? { topic, partition, offset: copy.append.baseOffset + index } : undefined,
    }));
  });
  const latest = new Map(
    records.flatMap(({ contents, position }) => (position ? [[contents, position]] : [])),
  );
  return records.flatMap(({ record, contents }) => {
    const position = latest.get(contents);
    return position ? [[record, position]] : [];
  });
}

/** Locates the records that the lab's producers and consumers reported, unless another record may have their offset by now. */
function listReported({ history, at }: LabState): [RecordPreview, Position][] {
  const truncations = listTruncations(history).filter(({ seq }) => seq <= at);
  const locate = (
    record: RecordPreview,
    position: Position,
    sinceSeq: number,
  ): [RecordPreview, Position][] => {
    const [then, now] = [sinceSeq, at].map((seq) => history.partitions.findCreation(position.topic, seq));
    const isLost = truncations.some(
      (each) =>
        each.seq > sinceSeq && isSamePartition(each, position) && each.missingFromOffset <= position.offset,
    );
    return isLost || (then ?? now) !== now ? [] : [[record, position]];
  };
  const appended = history.accumulators.list().flatMap(({ records }) =>
    records.flatMap(({ seq, record, batch }) => {
      const baseOffset = batch.progress.at(at)?.baseOffset ?? null;
      return baseOffset === null
        ? []
        : locate(record, { ...record, offset: baseOffset + record.recordIndex }, seq);
    }),
  );
  const received = history.processes.list(at).flatMap(({ consumption, settings, launchSeq }) => {
    const { topic } = settings.consumer ?? settings;
    return consumption.records.flatMap((record) => locate(record, { ...record, topic }, launchSeq));
  });
  return [...appended, ...received];
}

/** Returns a copy of plain JSON in which every object with a key and a value is mapped. */
function mapRecords<T>(data: T, map: (record: RecordPreview) => RecordPreview): T {
  if (typeof data !== 'object' || data === null) return data;
  if (Array.isArray(data)) return data.map((each) => mapRecords(each, map)) as T;
  if (isRecord(data)) return map(data) as T;
  return Object.fromEntries(Object.entries(data).map(([name, each]) => [name, mapRecords(each, map)])) as T;
}

function isRecord(data: { key?: unknown; value?: unknown }): data is RecordPreview {
  return [data.key, data.value].every((part) => part === null || typeof part === 'string');
}

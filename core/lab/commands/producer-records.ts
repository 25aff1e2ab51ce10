/** Sets and checks what a producer of the sandbox sends: a pattern or a list. */
import { preview } from '#core/base/preview.ts';
import { Task } from '#core/base/task.ts';
import { formatRecordName } from '#core/format/record-content.ts';
import { DEFAULT_PARTITIONS } from '#core/lab-api/client-schemas.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { toPatternKey } from '#core/lab-api/record-template.ts';
import {
  countSharedRecords,
  createKeyTest,
  createRecordTest,
  findContinuation,
} from '#core/lab-api/records/compare-lists.ts';
import { LIST_TOPICS_MAX, type ListSetting, listRecordTopics } from '#core/lab-api/records/list-setting.ts';
import { countRecordBytes, type ListRecord } from '#core/lab-api/records/record-list.ts';
import { recordMessage } from '#core/lab-api/texts/record-messages.ts';
import type { ProcessView, ProducerSettings, RecordTemplate } from '#core/lab-api/views/lab-views.ts';
import { readListFile } from '#core/snapshot/archive/list-file.ts';
import { Checkpoint } from '../clients/producers/checkpoint.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import { decodeData } from '../clients/producers/producer-plan.ts';
import type { FileTransfers } from '../export/file-transfers.ts';
import type { Lab } from '../lab.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { checkSandboxTopic, ensureTopic } from './sandbox-topics.ts';

/** Keeps a page of large records within the limit of a message to the window. */
const PAGE_BYTES = 256 * 1024;

type Destination = Pick<ListRecord, 'topic' | 'partition'>;
type UploadedList = Extract<InputOf<'producers.setRecords'>['records'], { upload: string }>;

/** Returns a producer's list, or undefined if it has a pattern. @throws {LabError} If the list's file is missing or damaged. */
export async function readProducerList(
  { processes }: LabContext,
  { list }: ProducerSettings,
): Promise<readonly ListRecord[] | undefined> {
  return list && processes.lists.load(list);
}

/** Implements `producers.readList`. */
export async function readListPage(
  lab: Lab,
  { id, from, count }: InputOf<'producers.readList'>,
): Promise<readonly ListRecord[]> {
  const { lists } = lab.processes;
  const known = [...lab.processes.all().map(({ settings }) => settings.list), ...lists.recent];
  const list = known.find((each) => each?.id === id);
  const records = list ? await lists.load(list) : [];
  let bytes = 0;
  return records.slice(from, from + count).filter((record, index) => {
    bytes += countRecordBytes(record);
    return index === 0 || bytes <= PAGE_BYTES;
  });
}

/** Adds the label of the next record to the view of a producer whose list is loaded. */
export function labelNextRecord({ processes }: LabContext, view: ProcessView): ProcessView {
  const { list, settings } = view;
  const next = list && settings.list && processes.lists.find(settings.list.id)?.[list.position];
  if (!next) return view;
  return { ...view, list: { ...list, nextLabel: toLabel(next) } };
}

function toLabel({ key = null, value = null }: Partial<ListRecord> = {}): string {
  return formatRecordName({ key: preview(decodeData(key)), value: preview(decodeData(value)) });
}

/** Gives a pattern to a producer and its other instances. Throws the errors of `prepareTopics`. */
export async function setPattern(lab: Lab, process: LabProcess, template: RecordTemplate): Promise<void> {
  await prepareTopics(lab, process.settings, [template]);
  // The same pattern stays with the topics that have its records.
  const isSame = toPatternKey(template) === toPatternKey(process.settings.template);
  const recordTopics = isSame ? process.settings.recordTopics : undefined;
  // The checkpoint stays, because the editor can bring the list back.
  for (const each of lab.processes.listInstances(process))
    each.setRecords(
      0,
      each.listCheckpoint,
      lab.processes.trail.date(each, { template, list: undefined, recordTopics }),
    );
  lab.processes.pruneLists();
}

/** Gives an uploaded list to a producer and its other instances. @throws {LabError} BAD_INPUT, or the errors of `prepareTopics`. */
export async function setList(
  lab: Lab,
  process: LabProcess,
  { upload, ...options }: UploadedList,
  transfers: FileTransfers,
): Promise<void> {
  const { path } = transfers.getCompletedUpload(upload);
  const read = await readListFile(lab.platform.disk, path, new Task({ clock: lab.clock })).finally(() =>
    transfers.drop(upload),
  );
  const records = read.filter((record) => record !== null);
  if (records.length === 0) throw labError('BAD_INPUT', recordMessage('records.none'));
  await giveList(lab, process, records, options);
}

/** Like `setList`, for records that have been read. */
export async function giveList(
  lab: Lab,
  process: LabProcess,
  given: readonly ListRecord[],
  { position: wanted = 0, ...origin }: Omit<UploadedList, 'upload'> & Pick<ListSetting, 'isCut'>,
): Promise<void> {
  await prepareTopics(lab, process.settings, given);
  const { lists } = lab.processes;
  // A corrupt list can still be replaced.
  const former = await readProducerList(lab, process.settings).catch(() => undefined);
  const sentCount = lists.sentCounts.get(process.settings.list?.id ?? '') ?? 0;
  const passed = former?.slice(0, sentCount) ?? [];
  const wasSent = createRecordTest(passed.filter(({ skipped }) => !skipped));
  const wasKeySent = createKeyTest(passed.filter(({ skipped }) => skipped !== 'record'));
  const position = Math.min(wanted, given.length);
  const records = given.map(
    (record, index): ListRecord =>
      index < position && !wasSent(record)
        ? { ...record, skipped: wasKeySent(record) ? 'value' : 'record' }
        : record,
  );
  await lists.add(records, (id) => {
    const list = { id, count: records.length, topics: listRecordTopics(records), ...origin };
    lists.offer({ ...list, firstLabel: toLabel(records[0]) }, process.settings.list?.id);
    assignList(lab, process, list, records, position);
  });
}

/** No instance stays beyond a record that the edit has changed, so every record before a position has been sent or is marked as skipped. */
function assignList(
  lab: Lab,
  process: LabProcess,
  list: ListSetting,
  records: readonly ListRecord[],
  position: number,
): void {
  const { settings, listCheckpoint } = process;
  const former = settings.list && lab.processes.lists.find(settings.list.id);
  const sharedCount = former ? countSharedRecords(former, records) : 0;
  const editedId = position > 0 && position <= sharedCount ? settings.list?.id : undefined;
  // After an edit, a restart still sends again what was not committed.
  const { decided } = listCheckpoint;
  const isKept = editedId !== undefined && decided <= sharedCount;
  const findCommitted = () =>
    settings.transactionalId === null
      ? position
      : Math.min(position, former ? findContinuation(former, decided, records) : decided);
  const checkpoint = isKept ? listCheckpoint : new Checkpoint(findCommitted());
  // An edited list still has the records that were sent.
  const recordTopics = position > 0 ? markFormerTopics(lab, process, records.slice(0, position)) : undefined;
  for (const each of lab.processes.listInstances(process)) {
    // Each instance has its own place, and one that sends by itself has moved on since the window read it.
    const keepsPlace = editedId && each.settings.list?.id === editedId && each.listPosition <= sharedCount;
    const edited = lab.processes.trail.date(each, { template: undefined, list, recordTopics });
    each.setRecords(keepsPlace ? undefined : position, checkpoint, edited);
  }
  lab.processes.pruneLists();
}

/** Returns the topics of a producer's list, and marks those that got records which an edit gives to another topic. */
function markFormerTopics(lab: Lab, { settings }: LabProcess, sent: readonly ListRecord[]) {
  const earlier = (settings.list && lab.processes.lists.find(settings.list.id)) ?? [];
  const moved = earlier.slice(0, sent.length).filter(({ topic }, index) => topic !== sent[index]?.topic);
  const names = new Set(moved.map(({ topic }) => topic));
  return settings.recordTopics?.map((each) =>
    names.has(each.isNamed ? each.name : undefined) ? { ...each, isFormer: true } : each,
  );
}

/** Makes a producer and its other instances start their list again. */
export function rewindList({ processes }: Lab, process: LabProcess): void {
  const checkpoint = new Checkpoint();
  for (const each of processes.listInstances(process))
    if (each.settings.list?.id === process.settings.list?.id) each.setRecords(0, checkpoint);
}

/** Loads a producer's list before its launch, and creates the topics that its records name. Throws the errors of `prepareTopics`. */
export async function prepareRecords(lab: Lab, settings: ProducerSettings): Promise<void> {
  const records: readonly Destination[] = (await readProducerList(lab, settings)) ?? [
    settings.template ?? {},
  ];
  if (records.some(({ topic, partition }) => (topic ?? partition) !== undefined))
    await prepareTopics(lab, settings, records);
}

/**
 * Checks that a producer can send its next records.
 * @throws {LabError} COMMAND_UNAVAILABLE at the end of its list, or BAD_INPUT if a partition does not exist.
 */
export function checkNextRecords(
  lab: Lab,
  { settings, state, label, listPosition, restartPosition }: LabProcess,
): void {
  const { list, template = {} } = settings;
  if (list && (state === 'dead' ? restartPosition : listPosition) >= list.count)
    throw labError('COMMAND_UNAVAILABLE', recordMessage('records.atEnd', { process: label }));
  checkPartitions(lab, settings, (list && lab.processes.lists.find(list.id)) ?? [template]);
}

/**
 * Creates the missing topics of records, unless any record cannot be sent. The user's consent to write to a foreign topic covers only the
 * producer's own.
 * @throws {LabError} BAD_INPUT for too many topics or a partition that does not exist, or the errors of `checkSandboxTopic`.
 */
async function prepareTopics(
  lab: Lab,
  settings: ProducerSettings,
  records: readonly Destination[],
): Promise<void> {
  const named = listRecordTopics(records);
  if (named.length > LIST_TOPICS_MAX)
    throw labError(
      'BAD_INPUT',
      recordMessage('records.tooManyTopics', { count: named.length, max: LIST_TOPICS_MAX }),
    );
  for (const topic of named) if (topic !== settings.topic) await checkSandboxTopic(lab, topic);
  checkPartitions(lab, settings, records);
  for (const topic of [settings.topic, ...named]) await ensureTopic(lab, topic);
}

/** The producer would otherwise wait for such a partition until `max.block.ms` has passed. */
function checkPartitions(
  { cluster }: Lab,
  settings: ProducerSettings,
  records: readonly Destination[],
): void {
  const needed = new Map<string, number>();
  for (const { topic = settings.topic, partition = 0 } of records)
    needed.set(topic, Math.max(partition, needed.get(topic) ?? 0));
  for (const [topic, partition] of needed) {
    const last = (cluster.metadata.topic(topic)?.partitionCount ?? DEFAULT_PARTITIONS) - 1;
    if (partition > Math.max(0, last))
      throw labError('BAD_INPUT', recordMessage('records.noPartition', { topic, partition, last }));
  }
}

/** Turns a ledger into the result of its run. */
import type { YieldingTask } from '#core/base/task.ts';
import type { Copy, CopyStatus } from '#core/history/entities.ts';
import { listOutputTopics } from '#core/history/handlers/processes.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { isEndedLate } from '#core/history/transaction.ts';
import type { Experiment, ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import { listClients } from '#core/lab-api/experiment/experiment-clients.ts';
import { renameClients, sumOutcomes } from '#core/lab-api/experiment/outcome.ts';
import { RESULT_LIMITS, type ResultProducer } from '#core/lab-api/experiment/result-figure.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { toDeliveryProducer } from '#core/lab-api/views/delivery-views.ts';
import { crc32c } from '#core/protocol/records/checksum.ts';
import type { RecordingLab } from '../recorder/recorder.ts';
import { createPresentState } from '../recording/lab-state.ts';
import { toProcessView } from '../views/process-views.ts';
import type { Ledger, LedgerTopic, Send, Slot } from './ledger.ts';
import type { ResultCopy, ResultRecord, ResultTopic, RunResult } from './run-result.ts';

/** The state of a batch that its leader has. */
type Placed = Pick<ResultCopy, 'status' | 'isWaiting' | 'isEndedLate'>;

/**
 * Closes a ledger, and returns the result of its lab at this moment.
 * @param toLetter Returns the letter under which the result lists a client.
 * @param base The experiment without its changes.
 */
export async function readResult(
  lab: RecordingLab,
  ledger: Ledger,
  toLetter: (label: string) => string,
  base: Experiment,
  task: YieldingTask,
): Promise<RunResult> {
  ledger.close();
  // The lab goes on while the records are read, so its state is taken first.
  const { steps } = lab.recorder.read();
  const outcome = sumOutcomes(steps.map((step) => step.outcome));
  const { errors, fenced } = renameClients(outcome, toLetter);
  const held = lab.history.faults.held
    .values()
    .flatMap(({ request, fault }) => (fault.phase === 'request' ? request.attempts : []))
    .flatMap((attempt) => ledger.listSends(attempt)[0] ?? []);
  // With acks=0, a record is acknowledged although its request is held, or queues behind one that is.
  const isOnItsWay = ({ launch, index }: Send) =>
    held.some((each) => each.launch === launch && each.index <= index);
  const states = ledger.topics.map((topic) => {
    const placed = placeCopies(lab, topic);
    return { topic, placed, producers: listProducers(lab, topic, placed, toLetter) };
  });
  const findSend = ({ copy, index }: Slot) => ledger.listSends(copy.attempt)[index];
  // A change of an ID must not make other records of them. Only a client that the user has added is missing from the base.
  const [baseFirsts, ownFirsts] = [findFirstInstances(base.steps), findFirstInstances(steps)];
  const toFirst = (label: string) => {
    const own = toLetter(ownFirsts.get(label) ?? label);
    return baseFirsts.get(toLetter(label)) ?? baseFirsts.get(own) ?? own;
  };
  const { records, byTopic } = await identifyRecords(ledger, findSend, toFirst, task);
  for (const [send, record] of records) record.isAcknowledged ||= send.isAcknowledged && !isOnItsWay(send);
  const topics: ResultTopic[] = [];
  for (const { topic, placed, producers } of states) {
    const copies = new Map<Slot, ResultCopy>();
    const stored: ResultCopy[] = [];
    for (const slot of topic.slots) {
      await task.yieldIfDue();
      const sender = findSend(slot);
      const record = sender && records.get(sender);
      const { partition, marker } = slot.copy.append;
      const state = placed.get(slot.copy);
      if (!record && marker === '') continue;
      const copy = {
        record,
        partition,
        // A `Send` would keep the whole lab in memory while the next run is simulated.
        sender: sender && { record: sender.record, launch: sender.launch[0]?.record, index: sender.index },
        ...(state ?? { status: 'plain', isWaiting: false, isEndedLate: false }),
      } as const;
      copies.set(slot, copy);
      if (state) for (const list of [stored, record?.copies]) list?.push(copy);
    }
    const { name } = topic;
    topics.push({
      name,
      id: `${name} ${topics.filter((each) => each.name === name).length}`,
      records: [...(byTopic.get(topic)?.values() ?? [])],
      logs: Map.groupBy(stored, ({ partition }) => partition),
      groups: [...topic.groups].map(([groupId, { members, received }]) => ({
        id: identifyGroup(
          groupId,
          [...members].map(({ label }) => toLetter(label)),
          base,
        ),
        groupId,
        isolations: [...new Set([...members].flatMap(({ settings }) => settings.consumer?.isolation ?? []))],
        isProcessor: [...members].every(({ settings }) => settings.consumer?.role === 'processor'),
        received: received.flatMap((slot) => copies.get(slot) ?? []),
      })),
      producers,
      isAutomatic: lab.recorder.tracker.automaticTopics.has(name),
    });
  }
  return { topics, errors, fenced };
}

/** Returns for each client the first of those that continue the same records: second instances, and those that share a group or else a transactional ID. */
function findFirstInstances(steps: readonly ExperimentStep[]): ReadonlyMap<string, string> {
  const firsts = new Map<string, string>();
  for (const { process, index, settings } of listClients(steps)) {
    const step = steps[index];
    const { consumer, transactionalId } = settings;
    const shared = consumer ? `group ${consumer.groupId}` : transactionalId && `id ${transactionalId}`;
    const first = firsts.get(
      step?.call === 'producers.startSecondInstance' ? step.input.process : (shared ?? ''),
    );
    for (const key of shared ? [process, shared] : [process]) firsts.set(key, first ?? process);
  }
  return firsts;
}

/** Returns a group's ID or, if the base has no such group, that of the one whose members it has all taken over. */
function identifyGroup(groupId: string, letters: readonly string[], { steps }: Experiment): string {
  const groups = Map.groupBy(listClients(steps), ({ settings }) => settings.consumer?.groupId);
  const isSame = (id: string | undefined) =>
    groups.get(id)?.every(({ process }) => letters.includes(process));
  return groups.has(groupId) ? groupId : ([...groups.keys()].find((id) => id && isSame(id)) ?? groupId);
}

/** Returns the record of each send, and the distinct records of each topic by ID. */
async function identifyRecords(
  { sends }: Ledger,
  findSend: (slot: Slot) => Send | undefined,
  toFirst: (label: string) => string,
  task: YieldingTask,
) {
  const records = new Map<Send, ResultRecord>();
  const byTopic = new Map<LedgerTopic, Map<string, ResultRecord>>();
  const newCounts = new Map<string, number>();
  const describeOrigin = ({ record: { origin }, input }: Send, letter: string): string => {
    if (origin && 'number' in origin) return `${origin.letter}#${origin.number}`;
    const source = input && findSend(input);
    const inputId = source && records.get(source)?.id;
    // A processor can read its own output, so the ID must not grow with each round.
    if (inputId) return `${inputId.split(' ')[1]} ${crc32c(Buffer.from(inputId))}`;
    newCounts.set(letter, (newCounts.get(letter) ?? 0) + 1);
    return `new#${newCounts.get(letter)}`;
  };
  for (const send of sends) {
    await task.yieldIfDue();
    const { key, value, keyCrc, valueCrc } = send.record;
    const letter = toFirst(send.label);
    const id = `${letter} ${describeOrigin(send, letter)} ${keyCrc} ${valueCrc}`;
    const known = byTopic.get(send.topic) ?? new Map<string, ResultRecord>();
    const record = known.get(id) ?? { id, key, value, keyCrc, isAcknowledged: false, copies: [] };
    byTopic.set(send.topic, known.set(id, record));
    records.set(send, record);
  }
  return { records, byTopic };
}

/** Returns the batches that the leaders have, each with the status that the next marker of its producer gives it. */
function placeCopies(
  { cluster }: RecordingLab,
  { slots, isDeleted }: LedgerTopic,
): ReadonlyMap<Copy, Placed> {
  const placed = new Map<Copy, Placed>();
  const kept = slots.flatMap(({ copy, index }) =>
    index === 0 && copy.partition.isOnLeader(copy, PRESENT) ? copy : [],
  );
  for (const [partition, log] of Map.groupBy(kept, (copy) => copy.partition)) {
    const ends = new Map<number, CopyStatus>();
    const statuses = log.toReversed().map(({ append: { marker, producerId, isTransactional } }) => {
      if (marker === '') return isTransactional ? (ends.get(producerId) ?? 'open') : 'plain';
      ends.set(producerId, marker === 'COMMIT' ? 'committed' : 'aborted');
      return marker === 'COMMIT' ? 'marker-commit' : 'marker-abort';
    });
    const state = isDeleted ? undefined : cluster.metadata.partition(partition);
    let isWaiting = false;
    for (const copy of log) {
      const status = statuses.pop() ?? 'plain';
      isWaiting ||= status === 'open' || copy.append.baseOffset >= (state?.lastStableOffset ?? Infinity);
      placed.set(copy, {
        status,
        isWaiting,
        isEndedLate: !!copy.transaction && isEndedLate(copy.transaction),
      });
    }
  }
  return placed;
}

function listProducers(
  lab: RecordingLab,
  { name: topic }: LedgerTopic,
  placed: ReadonlyMap<Copy, Placed>,
  toLetter: (label: string) => string,
): readonly ResultProducer[] {
  const { history, cluster } = lab;
  const rejectedWrites = cluster.metadata
    .partitions(topic)
    .flatMap(({ topicPartition }) => history.rejections.list(topicPartition, PRESENT));
  const batches = [...placed].map(([{ attempt }, { status }]) => ({
    processId: attempt?.request.processId ?? null,
    arrival: attempt?.request.arrival,
    verdict: status,
  }));
  return history.processes
    .list(PRESENT)
    .filter((each) => each.workspace === 'sandbox' && listOutputTopics(each).includes(topic))
    .slice(-RESULT_LIMITS.producers)
    .map((process) => {
      const arrival = batches.findLast(({ processId }) => processId === process.id)?.arrival;
      return {
        ...toDeliveryProducer(toProcessView(process, createPresentState(lab)), { rejectedWrites, batches }),
        id: toLetter(toProcessLabel(process.id)),
        ...(arrival?.acks !== undefined && {
          writes: { acks: arrival.acks, isIdempotent: arrival.producerId >= 0 },
        }),
      };
    });
}

import type { Cancel } from '#core/base/clock.ts';
import type { Attempt, Copy } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import type { ProducerReport } from '../clients/producers/producer-messages.ts';
import type { RecordsReport, SentRecord } from '../clients/producers/record-reporter.ts';
import type { ObservedLab } from '../recording/lab-state.ts';

/** One record of an appended batch, or a marker. */
export interface Slot {
  readonly copy: Copy;
  readonly index: number;
}

/** One call of `send()`. */
export interface Send {
  readonly record: SentRecord;
  /** Its client's. */
  readonly label: string;
  /** The sends of its OS process, and its place among them. */
  readonly launch: readonly Send[];
  readonly index: number;
  readonly topic: LedgerTopic;
  /** The input record, if a processor sent this one. */
  readonly input: Slot | undefined;
  isAcknowledged: boolean;
}

/** The appended records of a topic, and the groups that received them. */
export interface LedgerTopic {
  readonly name: string;
  /** In order of appending, including those that a failover has removed. */
  readonly slots: Slot[];
  /** By `partition offset`. A later copy replaces one that was truncated. */
  readonly byOffset: Map<string, Slot>;
  /** By group ID. */
  readonly groups: Map<string, { readonly members: Set<LabProcess>; readonly received: Slot[] }>;
  isDeleted: boolean;
}

/**
 * Notes every record that a lab's clients send, every copy that a leader appends and every record that a group receives, as it happens.
 * The history retains only its latest part, and only the first records of a batch. Create it before the first client.
 */
export class Ledger {
  /** In order of first use. */
  readonly topics: LedgerTopic[] = [];
  /** In order of reporting. */
  readonly sends: Send[] = [];
  /** Stops noting. */
  readonly close: Cancel;
  readonly #present = new Map<string, LedgerTopic>();
  readonly #launches = new Map<string, Send[]>();
  /** The records of each batch. Its report can arrive before or after the broker has appended it. */
  readonly #batches = new Map<string, readonly (Send | undefined)[]>();

  /** @param seed See `Playing`. */
  constructor({ bus, history, processes }: ObservedLab, seed = 0) {
    let last = history.listEntries().at(-1);
    const unsubscribe = bus.subscribe(({ type, data }) => {
      if (type === 'process.started') this.#launches.set(data.process, []);
      const entries = history.listEntriesAfter(last);
      last = entries.at(-1) ?? last;
      for (const entry of entries) this.#onEntry(entry);
    });
    processes.playing = { seed, onReport: (process, report) => this.#onReport(process, report) };
    this.close = () => {
      unsubscribe();
      processes.playing = undefined;
    };
  }

  /** Returns the records of a batch in a request. They are unknown if another program sent it, or a client that died before its report. */
  listSends(attempt: Attempt | undefined): readonly (Send | undefined)[] {
    if (attempt === undefined) return [];
    const { processId, arrival } = attempt.request;
    return this.#batches.get(toBatchKey(processId, { ...attempt.sent, ...arrival })) ?? [];
  }

  #getTopic(name: string): LedgerTopic {
    const known = this.#present.get(name);
    if (known) return known;
    const topic = { name, slots: [], byOffset: new Map(), groups: new Map(), isDeleted: false };
    this.#present.set(name, topic);
    this.topics.push(topic);
    return topic;
  }

  #onEntry(entry: Entry): void {
    if (entry.kind === 'topicDeleted') {
      this.#getTopic(entry.topic).isDeleted = true;
      this.#present.delete(entry.topic);
    }
    if (entry.kind !== 'appended' || isInternalTopic(entry.copy.append.topic)) return;
    const { copy } = entry;
    const { partition, baseOffset, recordCount, marker } = copy.append;
    if (marker === '' && !this.#launches.has(copy.attempt?.request.processId ?? '')) return;
    const { slots, byOffset } = this.#getTopic(copy.append.topic);
    for (let index = 0; index < recordCount; index++) {
      const slot = { copy, index };
      slots.push(slot);
      byOffset.set(`${partition} ${baseOffset + index}`, slot);
    }
  }

  #onReport(process: LabProcess, report: ProducerReport): void {
    if (report.kind === 'records') this.#onRecords(process, report);
    const { consumer } = process.settings;
    if (report.kind !== 'polled' || consumer === undefined) return;
    const { groups, byOffset } = this.#getTopic(consumer.topic);
    const group = groups.getOrInsertComputed(consumer.groupId, () => ({ members: new Set(), received: [] }));
    group.members.add(process);
    for (const { partition, offset } of report.records) {
      const slot = byOffset.get(`${partition} ${offset}`);
      if (slot) group.received.push(slot);
    }
  }

  #onRecords(process: LabProcess, { sent, batches, acknowledged }: RecordsReport): void {
    const launch = this.#launches.get(process.id) ?? [];
    const { label } = process;
    const inputs = this.#present.get(process.settings.consumer?.topic ?? '')?.byOffset;
    for (const record of sent) {
      const { origin } = record;
      const input =
        origin && 'offset' in origin ? inputs?.get(`${origin.partition} ${origin.offset}`) : undefined;
      const topic = this.#getTopic(record.topic);
      const send = { record, label, launch, index: launch.length, topic, input, isAcknowledged: false };
      launch.push(send);
      this.sends.push(send);
    }
    for (const batch of batches)
      this.#batches.set(
        toBatchKey(process.id, batch),
        batch.indexes.map((index) => launch[index]),
      );
    for (const send of acknowledged.map((index) => launch[index])) if (send) send.isAcknowledged = true;
  }
}

/** Correlation IDs begin again with each launch, so the CRC tells a late request of an earlier one apart. */
function toBatchKey(
  processId: string | null,
  batch: { topic: string; partition: number; crc: number; correlationId?: number | undefined },
): string {
  return `${processId} ${batch.correlationId} ${batch.topic} ${batch.partition} ${batch.crc}`;
}

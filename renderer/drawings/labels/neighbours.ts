/** Lets the parts of a figure share their neighbours, so that a record keeps its words on an arrow, in a lane and in a card. */
import { getContext, setContext } from 'svelte';
import { abbreviateNamePrefix } from '#core/lab-api/name-prefix.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import { findOriginal } from '#core/lab-api/views/sequence-views.ts';
import { Labels } from './labels.ts';
import { type DrawnRecord, RecordLabels, toNamed } from './record-labels.ts';

/** The labels of the topics and records in a figure's lanes. */
export class Neighbours {
  /** For names without the lab's prefix. See `abbreviateNamePrefix`. */
  readonly topics: Labels;
  readonly #lanes: readonly LaneView[];
  readonly #byTopic = new Map<string | undefined, RecordLabels>();

  constructor(lanes: readonly LaneView[]) {
    this.#lanes = lanes;
    this.topics = new Labels(
      lanes.map(({ topic }) => abbreviateNamePrefix(topic)),
      'name',
    );
  }

  /** Returns the labels of a topic's records. @param others Records that the lanes may lack, such as those of waiting requests. */
  getRecords(topic: string | undefined, others?: readonly DrawnRecord[]): RecordLabels {
    const list = () => this.#lanes.filter((lane) => lane.topic === topic).flatMap(listRecords);
    if (others) return new RecordLabels(() => [...list(), ...others]);
    const labels = this.#byTopic.get(topic) ?? new RecordLabels(list);
    this.#byTopic.set(topic, labels);
    return labels;
  }
}

const KEY = Symbol('neighbours');
const NONE = new Neighbours([]);

/** Provides the neighbours of a component's descendants, unless an ancestor has. Call it during component initialisation. */
export function provideNeighbours(get: () => Neighbours): void {
  setContext(KEY, getContext(KEY) ?? get);
}

/** Returns a reactive getter of the enclosing figure's neighbours. Call it during component initialisation. */
export function useNeighbours(): () => Neighbours {
  return getContext<(() => Neighbours) | undefined>(KEY) ?? (() => NONE);
}

/** Returns true if a lane's keys alone would make different records seem duplicates. */
export function hasAmbiguousKeys(lane: LaneView): boolean {
  const records = listRecords(lane);
  const labels = new RecordLabels(() => records);
  return records.some((record) => labels.isKeyAmbiguous(record));
}

function listRecords({ partition, batches, duplicates, rejectedWrites, removedRecords = [] }: LaneView) {
  const stored = batches.flatMap(({ baseOffset, marker, records }): DrawnRecord[] =>
    (marker ? [] : records).map(({ key, value, isCompared, offset }) => {
      const original = findOriginal(duplicates?.[baseOffset], offset - baseOffset);
      return { key, value, isCompared, partition, offset, original };
    }),
  );
  const rejected = rejectedWrites.flatMap(({ keys }) => keys.map(toNamed));
  return [...stored, ...removedRecords.map((record) => ({ ...record, partition })), ...rejected];
}

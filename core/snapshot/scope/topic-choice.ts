/**
 * Identifies the topics of a source. A topic can be deleted and created again, and most data names it only by its name. An event or an
 * internal record therefore belongs to the latest topic of that name that had been created at its position or time.
 */
import type { TopicState } from '#core/events/cluster-fields.ts';
import { isUserTopic } from '#core/protocol/internal-topics.ts';

/** One topic, from its creation to its deletion. */
export interface SourceTopic {
  readonly name: string;
  /** Selects it in an export: its name or, if it is deleted, the result of `toDeletedKey`. */
  readonly key: string;
  /** Absent if it is unknown. */
  readonly createdAtMs?: number | undefined;
  /** The position of its creation, or the first at which it was recorded. */
  readonly firstSeq: number;
  /** The position of its deletion: 0 before the recording, and undefined if the topic exists. */
  readonly deletedSeq?: number | undefined;
  /** Absent if no recording has the topic. */
  readonly workspace?: TopicState['workspace'] | undefined;
}

/** Returns the key of a deleted topic. */
export function toDeletedKey({ name, id }: { readonly name: string; readonly id: string }): string {
  return `${name}@${id}`;
}

/** A position in a recording, or for an internal record its timestamp (epoch ms). */
export type Position = { readonly seq: number } | { readonly atMs: number };

/** The topics of a source, and which of them an export has. */
export class TopicChoice {
  readonly selected: readonly SourceTopic[];
  readonly #byName: ReadonlyMap<string, readonly SourceTopic[]>;
  readonly #keys: ReadonlySet<string>;
  readonly #sharedNames: ReadonlySet<string>;

  constructor(all: readonly SourceTopic[], selected: readonly SourceTopic[]) {
    this.selected = selected;
    this.#byName = Map.groupBy(all, ({ name }) => name);
    this.#keys = new Set(selected.map(({ key }) => key));
    const omitted = new Set(all.flatMap(({ name, key }) => (this.#keys.has(key) ? [] : name)));
    this.#sharedNames = new Set(selected.flatMap(({ name }) => (omitted.has(name) ? name : [])));
  }

  /** The number of selected topics that exist, and whose internal records cannot be told from those of an earlier topic. */
  get undatedCount(): number {
    return this.selected.filter(
      ({ name, createdAtMs, deletedSeq }) => (createdAtMs ?? deletedSeq) === undefined && isUserTopic(name),
    ).length;
  }

  /** Returns the topic that a name means at a position. */
  find(name: string, position: Position): SourceTopic | undefined {
    const topics = this.#byName.get(name) ?? [];
    const isCreated = ({ firstSeq, createdAtMs = -Infinity }: SourceTopic) =>
      'seq' in position ? firstSeq <= position.seq : createdAtMs <= position.atMs;
    return topics.findLast(isCreated) ?? topics[0];
  }

  /** Returns true if a name belongs both to a selected topic and to another one. */
  isShared(name: string): boolean {
    return this.#sharedNames.has(name);
  }

  /** Returns true if the name of a selected topic means another topic at a position. */
  isNamesake(name: string, position: Position): boolean {
    return this.isShared(name) && !this.#keys.has(this.find(name, position)?.key ?? '');
  }

  /** Like `isNamesake`, but a step after a deletion can also belong to the next topic: a client starts before it creates its topic. */
  isNamesakeStep(name: string, seq: number): boolean {
    if (!this.isNamesake(name, { seq })) return false;
    const next = this.#byName.get(name)?.find(({ deletedSeq = Infinity }) => seq <= deletedSeq);
    return !this.#keys.has(next?.key ?? '');
  }
}

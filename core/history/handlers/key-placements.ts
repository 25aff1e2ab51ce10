import { BoundedMap } from '#core/base/bounded-map.ts';
import type { PartitionRule } from '#core/events/batching.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { Attempt, Copy } from '../entities.ts';
import type { ClusterState } from './cluster-state.ts';
import type { Partitions } from './partitions.ts';

const KEYS_MAX = 10_000;
/** The number of characters of a key that a lab producer reports. */
const REPORTED_LENGTH = 32;
/** A truncated preview, or a token of a redacted log snapshot, which can stand for one. Different keys can have these in common. */
const AMBIGUOUS_KEY = /…$|^#[0-9a-f]{16}$/;

/** A lab producer's report of how it chose a partition. `rule` is undefined if keys with the same start had different rules. */
type Choice = { readonly rule: PartitionRule | undefined; readonly partitionCount: number };

/** The first record of a key in a partition. */
interface KeyPlacement {
  readonly partition: number;
  readonly clientId: string | null;
  /** The topic's partition count when the record was stored. The producer's metadata can have had a lower one. */
  readonly partitionCount: number | undefined;
}

/** A record that was stored in a partition which its key had not been in, after the key had been in another. */
export interface KeyMove {
  readonly key: string;
  readonly from: KeyPlacement & { readonly choice: Choice | undefined };
  readonly to: KeyPlacement & { readonly choice: Choice | undefined };
  /** False if its client had already moved a key since the topic's partition count last changed. */
  readonly isFirst: boolean;
}

/** Follows the partitions of recent keys. It reads the previews of each stored batch, and therefore only its first records. */
export class KeyPlacements {
  readonly #partitions: Partitions;
  readonly #cluster: ClusterState;
  /** The IDs in these three maps begin with the topic and a space. */
  readonly #keys = new BoundedMap<string, { partitions: Set<number>; latest: KeyPlacement }>(KEYS_MAX);
  readonly #choices = new BoundedMap<string, Choice>(KEYS_MAX);
  readonly #movers = new BoundedMap<string, true>(KEYS_MAX);
  readonly #moves = new WeakMap<Copy, readonly KeyMove[]>();

  constructor(partitions: Partitions, cluster: ClusterState) {
    this.#partitions = partitions;
    this.#cluster = cluster;
  }

  /** Returns the moves among a copy's records. */
  listMoves(copy: Copy): readonly KeyMove[] {
    return this.#moves.get(copy) ?? [];
  }

  handle({ type, data }: AnyEvent): void {
    if (type === 'log.appended') {
      const copy = this.#partitions.find(data)?.copies.at(-1);
      const moves = copy?.attempt ? this.#place(copy, copy.attempt) : [];
      if (copy && moves.length > 0) this.#moves.set(copy, moves);
    } else if (type === 'producer.recordAppended' && data.key) {
      const { topic, key, rule, partitionCount } = data;
      const id = toChoiceId(topic, key, data);
      const known = this.#choices.get(id);
      const isAmbiguous = known !== undefined && known.rule !== rule && AMBIGUOUS_KEY.test(key);
      this.#choices.set(id, { rule: isAmbiguous ? undefined : rule, partitionCount });
    } else if (type === 'topic.deleted') {
      for (const map of [this.#keys, this.#choices, this.#movers])
        for (const id of map.keys()) if (id.startsWith(`${data.topic} `)) map.delete(id);
    }
  }

  #place({ append }: Copy, { request: { clientId }, sent }: Attempt): KeyMove[] {
    const { topic, partition } = append;
    const to = { partition, clientId, partitionCount: this.#cluster.findTopic(topic)?.partitionCount };
    return sent.records.flatMap(({ key }) => {
      if (!key || AMBIGUOUS_KEY.test(key)) return [];
      const { partitions = new Set<number>(), latest: from } = this.#keys.get(`${topic} ${key}`) ?? {};
      if (partitions.has(partition)) return [];
      this.#keys.set(`${topic} ${key}`, { partitions: partitions.add(partition), latest: to });
      if (from === undefined) return [];
      const mover = `${topic} ${to.partitionCount} ${clientId}`;
      const isFirst = !this.#movers.has(mover);
      this.#movers.set(mover, true);
      // A producer's report can arrive after the append, so that of the earlier record is read only now.
      const explain = (each: KeyPlacement) => ({
        ...each,
        choice: this.#choices.get(toChoiceId(topic, key, each)),
      });
      return { key, from: explain(from), to: explain(to), isFirst };
    });
  }
}

function toChoiceId(
  topic: string,
  key: string,
  { partition, clientId }: Pick<KeyPlacement, 'partition' | 'clientId'>,
): string {
  return `${topic} ${partition} ${clientId} ${[...key].slice(0, REPORTED_LENGTH).join('')}`;
}

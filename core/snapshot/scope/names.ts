/**
 * Finds and removes names in events, story steps, decoded requests and coordinator records. They all follow Kafka's field names, so one
 * table serves both the filter of an export and the list of what it contains. A new event must therefore use the same field names.
 */

import { isExternalProcess, toExternalClientId } from '#core/base/external-process.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { NotALogError } from '#core/inspect/read/partition-files.ts';
import type { ExportedNameKind, SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { snapshotMessage } from '../snapshot-messages.ts';
import type { Position } from './topic-choice.ts';

/** The kind of an identifier. `process` is a process of the lab. */
export type NameKind = ExportedNameKind | 'process' | 'producerId';

/** An identifier with its kind. */
export type Name = readonly [kind: NameKind, name: string];

/** Returns true for a name that an export may contain. */
export type NameFilter = (name: Name) => boolean;

/** The names that a filtered export may contain. */
export interface AllowedNames {
  readonly allows: NameFilter;
  /** Returns true for a topic whose records are all exported. A coordinator's topic is one only if it was selected by name. */
  isWhole(topic: string): boolean;
}

/** The allow-list of a filtered export. Its own names are those that are allowed at some position. */
export interface NameScope extends AllowedNames {
  /** Transaction states and offsets from before this time (epoch ms) belong to an earlier run with the same names. */
  readonly sinceMs: number;
  /** Describes how the coordinators' records were selected. */
  readonly checks: readonly SnapshotCheck[];
  /** Returns the names without those of the selected topics that mean another topic at a position. */
  at(position: Position): AllowedNames;
}

/** The fields that hold a name, a list of names, or a list of objects with a `name`. */
const FIELDS: readonly (readonly [NameKind, readonly string[]])[] = [
  ['topic', ['topic', 'topics', 'topicName', 'topicNames', 'subscribedTopicNames']],
  ['topic', ['writtenTopics', 'firstTopic', 'secondTopic', 'unknownTopics']],
  ['topic', ['sourceTopics', 'stateChangelogTopics', 'repartitionSinkTopics', 'repartitionSourceTopics']],
  ['topic', ['topicData', 'topicResults', 'v3AndBelowTopics', 'resultsByTopicV3AndBelow']],
  ['group', ['group', 'groups', 'groupId', 'groupIds', 'groupsNames']],
  ['transactionalId', ['transactionalId', 'transactionalIds', 'v3AndBelowTransactionalId']],
  ['clientId', ['clientId', 'clientIds']],
  ['process', ['process', 'consumerProcess']],
];
const KINDS = new Map(FIELDS.flatMap(([kind, fields]) => fields.map((field) => [field, kind] as const)));

/** Bounds the memory of a set whose names come from an untrusted file. */
const SET_BYTES_MAX = 128 * 1024 * 1024;
const ENTRY_OVERHEAD_BYTES = 64;

/** A set of names of bounded size. */
export class NameSet {
  readonly #byKind = new Map<NameKind, Set<string>>();
  #bytes = 0;

  readonly has: NameFilter = ([kind, name]) => this.#byKind.get(kind)?.has(name) ?? false;

  /** @throws {NotALogError} If the set grows too large. */
  add(names: readonly Name[]): void {
    for (const [kind, name] of names) {
      if (this.has([kind, name])) continue;
      this.#bytes += 2 * name.length + ENTRY_OVERHEAD_BYTES;
      if (this.#bytes > SET_BYTES_MAX) throw new NotALogError(snapshotMessage('snapshot.tooManyNames'));
      this.#byKind.set(kind, (this.#byKind.get(kind) ?? new Set<string>()).add(name));
    }
  }

  list(kind: NameKind): readonly string[] {
    return [...(this.#byKind.get(kind) ?? [])];
  }
}

/** Returns the names anywhere in a value, with repetitions. */
export function listNames(value: unknown): Name[] {
  const names: Name[] = [];
  narrow(value, (name) => names.push(name) > 0);
  return names;
}

/**
 * Removes the list items that have a name which is not allowed.
 * @param field The name of the field that holds `value`.
 * @returns The same value if nothing was removed, or undefined if it has such a name outside any list.
 */
export function narrow<T>(value: T, allows: NameFilter, field = ''): T | undefined {
  if (typeof value === 'string') {
    const name = toName(field, value);
    return name === undefined || allows(name) ? value : undefined;
  }
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return value;
  if (Array.isArray(value)) {
    const items = value.map((item) => narrow(item, allows, field));
    const isSame = items.every((item, index) => item === value[index]);
    return isSame ? value : (items.filter((item) => item !== undefined) as T);
  }
  let result = value;
  for (const key in value) {
    const item = narrow(value[key], allows, key === 'name' ? field : key);
    if (Object.is(item, value[key])) continue;
    if (item === undefined) return undefined;
    result = { ...result, [key]: item };
  }
  return result;
}

function toName(field: string, text: string): Name | undefined {
  if (field === 'partition' || field === 'partitions') {
    const topic = parsePartitionName(text)?.topic ?? (field === 'partitions' ? text : undefined);
    return topic === undefined ? undefined : ['topic', topic];
  }
  const kind = KINDS.get(field);
  if (kind === undefined || text === '') return undefined;
  return kind === 'process' && isExternalProcess(text)
    ? ['clientId', toExternalClientId(text)]
    : [kind, text];
}

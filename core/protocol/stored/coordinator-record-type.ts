import type { StoredDefinition } from '../schema/api.ts';
import { defineStored } from '../schema/api.ts';
import { string, struct } from '../schema/field.ts';

/** The key and value schemas of a coordinator record type. A null value is a tombstone. */
export interface CoordinatorRecordType {
  /** The record type ID that prefixes the key. */
  readonly type: number;
  readonly key: StoredDefinition;
  readonly value: StoredDefinition;
}

const GROUP = { groupId: string() };
const MEMBER = { groupId: string(), memberId: string() };

/** Defines the key schema of a group-level record. */
export function defineGroupKey(name: string, type: number): StoredDefinition<typeof GROUP> {
  return defineStored({ name, versions: [type, type], shape: struct(GROUP) });
}

/** Defines the key schema of a member-level record. */
export function defineMemberKey(name: string, type: number): StoredDefinition<typeof MEMBER> {
  return defineStored({ name, versions: [type, type], shape: struct(MEMBER) });
}

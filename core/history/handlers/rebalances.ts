import { BoundedMap } from '#core/base/bounded-map.ts';
import { isExternalInstance, isExternalProcess } from '#core/base/external-process.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { GroupState, SilentMember } from '#core/events/cluster-fields.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { AddEntry, Rebalance } from '../entry.ts';
import { type Seq, type Stamp, TimelineMap } from '../timeline.ts';
import type { ExternalClients } from './external-clients.ts';

type Members = readonly (GroupState['members'][number] & { readonly hasExpired?: boolean })[];
type Return = { readonly groupId: string } & Readonly<Record<'member' | 'successor', Members[number]>>;

const MEMBERS_MAX = 1_000;

/** Returns true if no rebalance of a group is in progress. */
export function isSettled({ state }: Pick<GroupState, 'state'>): boolean {
  return state === 'Stable' || state === 'Empty';
}

/** Follows the generation of each group, and how its members and their partitions change. */
export class Rebalances {
  /** By group ID. Recorded only for embedded brokers. */
  readonly generations = new TimelineMap<string, number>();
  /** The latest completed rebalance, by group ID. */
  readonly latest = new TimelineMap<string, Rebalance>();
  /** By group ID. Recorded only for embedded brokers. */
  readonly silent = new TimelineMap<string, readonly SilentMember[]>();
  readonly #settled = new Map<string, Members>();
  /** The latest description of each group that is rebalancing. */
  readonly #unsettled = new Map<string, Members>();
  /** The members that have had a `joinDelayed` entry. */
  readonly #delayed = new BoundedMap<string, true>(MEMBERS_MAX);
  /** The returns of static members whose new member IDs no recorded request has had yet. */
  readonly #returns = new BoundedMap<string | undefined, Return>(MEMBERS_MAX);
  readonly #add: AddEntry;
  readonly #clients: ExternalClients;

  constructor(add: AddEntry, clients: ExternalClients) {
    this.#add = add;
    this.#clients = clients;
  }

  handle(event: AnyEvent): void {
    const { seq, atMs, type, data } = event;
    if (type === 'group.stateChanged') {
      this.generations.set(data.groupId, seq, data.generation);
      if (data.from === 'Stable') this.#add({ kind: 'rebalanceBegun', seq, atMs, groupId: data.groupId });
      if (data.to === 'PreparingRebalance') this.#unsettled.set(data.groupId, []);
      // A new group is first described after its first member has begun to join.
      if (data.from === 'Empty' && !this.#settled.has(data.groupId)) this.#settled.set(data.groupId, []);
    } else if (type === 'group.sessionExpired') {
      this.#add({ kind: 'sessionExpired', seq, atMs, ...data });
      const members = this.#settled
        .get(data.groupId)
        ?.map((member) => (member.memberId === data.memberId ? { ...member, hasExpired: true } : member));
      if (members !== undefined) this.#settled.set(data.groupId, members);
    } else if (type === 'group.silenceChanged') {
      this.silent.set(data.groupId, seq, data.members.length > 0 ? data.members : undefined);
      this.#reportDelay(event, data.groupId);
    } else if (type === 'group.described') this.#onDescribed(event);
    else if (type === 'frame.exchanged') this.#reportReturn(event, data.memberId);
  }

  trim(firstSeq: Seq): void {
    for (const map of [this.generations, this.latest, this.silent]) map.trim(firstSeq);
  }

  #onDescribed(event: LabEvent<'group.described'>): void {
    const { seq, atMs } = event;
    const { groupId, state } = event.data;
    const hasRebalanced = this.#unsettled.delete(groupId);
    if (state === undefined) {
      this.#settled.delete(groupId);
      for (const map of [this.generations, this.latest, this.silent]) map.set(groupId, seq, undefined);
    } else if (isSettled(state)) {
      const settled = this.#settled.get(groupId) ?? state.members;
      const before = hasRebalanced ? settled : settled.map((member) => this.#follow(event, member, state));
      const changes = compareMembers(before, state.members, (member) => this.#clients.findMember(member));
      this.#settled.set(groupId, state.members);
      if (Object.values(changes).every(({ length }) => length === 0)) return;
      const rebalance = { seq, ...changes };
      const processId = changes.joined[0] ?? changes.left[0] ?? null;
      this.latest.set(groupId, seq, rebalance);
      this.#add({ kind: 'groupRebalanced', seq, atMs, groupId, rebalance, processId });
    } else {
      this.#unsettled.set(groupId, state.members);
      this.#reportDelay(event, groupId);
    }
  }

  /** Returns a member with the identity that has taken over its `group.instance.id`, if one has. */
  #follow(stamp: Stamp, member: Members[number], { groupId, members }: GroupState): Members[number] {
    const successor = members.find(
      ({ instanceId }) => instanceId !== null && instanceId === member.instanceId,
    );
    if (successor === undefined || successor.memberId === member.memberId || member.hasExpired) return member;
    this.#returns.set(successor.memberId, { groupId, member, successor });
    this.#reportReturn(stamp, successor.memberId);
    return { ...successor, assignment: member.assignment };
  }

  /** The coordinator can be described before its response has linked the new member ID to an external instance. */
  #reportReturn({ seq, atMs }: Stamp, memberId: string | undefined): void {
    const found = this.#returns.get(memberId);
    if (found === undefined) return;
    const { groupId, member, successor } = found;
    const [previous, processId] = [this.#clients.findMember(member), this.#clients.findMember(successor)];
    if (isUnidentified(processId)) return;
    this.#returns.delete(memberId);
    if (previous !== processId) this.latest.set(groupId, seq, undefined);
    const partitionCount = successor.assignment?.length ?? 0;
    this.#add({ kind: 'memberReturned', seq, atMs, groupId, processId, previous, partitionCount });
  }

  #reportDelay({ seq, atMs }: Stamp, groupId: string): void {
    const members = this.#unsettled.get(groupId) ?? [];
    const has = (list: readonly { readonly memberId: string }[] = [], memberId: string) =>
      list.some((each) => each.memberId === memberId);
    const silent = this.silent.get(groupId);
    if (!members.some(({ memberId }) => has(silent, memberId))) return;
    for (const { memberId, clientId } of members) {
      if ([silent, this.#settled.get(groupId)].some((list) => has(list, memberId))) continue;
      const processId = this.#clients.findMember({ memberId, clientId });
      if (this.#delayed.has(memberId) || isUnidentified(processId)) continue;
      this.#delayed.set(memberId, true);
      this.#add({ kind: 'joinDelayed', seq, atMs, groupId, processId });
    }
  }
}

function isUnidentified(processId: string): boolean {
  return isExternalProcess(processId) && !isExternalInstance(processId);
}

function compareMembers(
  before: Members,
  after: Members,
  findProcessId: (member: Members[number]) => string,
): Omit<Rebalance, 'seq'> {
  const subtract = (members: Members, others: Members) => {
    // A client that returns with another member ID, as a restarted static member does, has neither left nor joined.
    const otherIds = new Set(others.flatMap((member) => [member.memberId, findProcessId(member)]));
    return members
      .filter(({ memberId }) => !otherIds.has(memberId))
      .map(findProcessId)
      .filter((processId) => !otherIds.has(processId));
  };
  const owners = new Map(
    before.flatMap((member) =>
      (member.assignment ?? []).map(
        (partition) => [partitionName(partition), findProcessId(member)] as const,
      ),
    ),
  );
  const moves = after.flatMap((member) =>
    (member.assignment ?? []).flatMap((partition) => {
      const to = findProcessId(member);
      const from = owners.get(partitionName(partition)) ?? to;
      return from === to ? [] : { ...partition, from, to };
    }),
  );
  const expired = subtract(
    before.filter(({ hasExpired }) => hasExpired),
    after,
  );
  return { joined: subtract(after, before), left: subtract(before, after), expired, moves };
}

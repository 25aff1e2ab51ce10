import { partitionName } from '#core/base/topic-partition.ts';
import type { GroupState } from '#core/events/cluster-fields.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { AddEntry, Rebalance } from '../entry.ts';
import { type Seq, TimelineMap } from '../timeline.ts';
import type { ExternalClients } from './external-clients.ts';

type Members = readonly (GroupState['members'][number] & { readonly hasExpired?: boolean })[];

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
  readonly #settled = new Map<string, Members>();
  readonly #add: AddEntry;
  readonly #clients: ExternalClients;

  constructor(add: AddEntry, clients: ExternalClients) {
    this.#add = add;
    this.#clients = clients;
  }

  handle({ seq, atMs, type, data }: AnyEvent): void {
    if (type === 'group.stateChanged') {
      this.generations.set(data.groupId, seq, data.generation);
      if (data.from === 'Stable') this.#add({ kind: 'rebalanceBegun', seq, atMs, groupId: data.groupId });
      // A new group is first described after its first member has begun to join.
      if (data.from === 'Empty' && !this.#settled.has(data.groupId)) this.#settled.set(data.groupId, []);
    }
    if (type === 'group.sessionExpired') {
      this.#add({ kind: 'sessionExpired', seq, atMs, ...data });
      const members = this.#settled
        .get(data.groupId)
        ?.map((member) => (member.memberId === data.memberId ? { ...member, hasExpired: true } : member));
      if (members !== undefined) this.#settled.set(data.groupId, members);
    }
    if (type !== 'group.described') return;
    const { groupId, state } = data;
    if (state === undefined) {
      this.#settled.delete(groupId);
      for (const map of [this.generations, this.latest]) map.set(groupId, seq, undefined);
    } else if (isSettled(state)) {
      const changes = compareMembers(this.#settled.get(groupId) ?? state.members, state.members, (member) =>
        this.#clients.findMember(member),
      );
      this.#settled.set(groupId, state.members);
      if (Object.values(changes).every(({ length }) => length === 0)) return;
      const rebalance = { seq, ...changes };
      const processId = changes.joined[0] ?? changes.left[0] ?? null;
      this.latest.set(groupId, seq, rebalance);
      this.#add({ kind: 'groupRebalanced', seq, atMs, groupId, rebalance, processId });
    }
  }

  trim(firstSeq: Seq): void {
    this.generations.trim(firstSeq);
    this.latest.trim(firstSeq);
  }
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

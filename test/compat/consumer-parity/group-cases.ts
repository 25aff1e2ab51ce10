/** Generates reproducible sequences of consumer group rebalances from a seed. */
import { createRandom } from '../producer-parity/setting-cases.ts';

const ASSIGNORS = ['range', 'roundrobin'] as const;

/** A member's identity and subscription in one rebalance. */
interface CaseMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly topics: readonly string[];
}

/** The partition counts and members of one rebalance. */
export interface CaseRound {
  readonly topics: { readonly [topic: string]: number };
  readonly members: readonly CaseMember[];
}

/** Consecutive rebalances of a group with one assignor. */
interface GroupCase {
  readonly assignor: (typeof ASSIGNORS)[number];
  readonly rounds: readonly CaseRound[];
}

const TOPICS = ['orders', 'payments', 'a', 'clicks', 'z9'];
const ROUNDS_MAX = 6;
const MEMBERS_MAX = 9;
const PARTITIONS_MAX = 13;

/** Generates `count` cases, cycling through the assignors. */
export function generateGroupCases(seed: number, count: number): readonly GroupCase[] {
  const next = createRandom(seed);
  return Array.from({ length: count }, (_, index) =>
    generateCase(next, ASSIGNORS[index % ASSIGNORS.length] ?? 'range'),
  );
}

function generateCase(next: () => number, assignor: GroupCase['assignor']): GroupCase {
  const randomInt = (limit: number): number => Math.floor(next() * limit);
  const isMixed = next() < 0.5;
  const topics = new Map(
    TOPICS.slice(0, 1 + randomInt(TOPICS.length)).map((topic) => [topic, 1 + randomInt(PARTITIONS_MAX)]),
  );
  const all = [...topics.keys()];
  const subscription = (): readonly string[] => {
    const chosen = isMixed ? all.filter(() => next() < 0.6) : all;
    return chosen.length === 0 ? all.slice(0, 1) : chosen;
  };
  const members = Array.from(
    { length: 1 + randomInt(MEMBERS_MAX) },
    (_, i): CaseMember => ({
      memberId: `consumer-${randomInt(36 ** 4).toString(36)}-${i}`,
      groupInstanceId: next() < 0.2 ? `i${randomInt(100)}-${i}` : null,
      topics: subscription(),
    }),
  );
  const rounds = Array.from({ length: 1 + randomInt(ROUNDS_MAX) }, (): CaseRound => {
    const present = members.filter(() => next() < 0.75);
    const growing = all[randomInt(all.length)] as string;
    // A topic never loses partitions.
    if (next() < 0.2) topics.set(growing, (topics.get(growing) ?? 0) + 1 + randomInt(4));
    const participants = present.length === 0 ? members.slice(0, 1) : present;
    return {
      topics: Object.fromEntries(topics),
      members: participants.map((member) =>
        isMixed && next() < 0.15 ? { ...member, topics: subscription() } : member,
      ),
    };
  });
  return { assignor, rounds };
}

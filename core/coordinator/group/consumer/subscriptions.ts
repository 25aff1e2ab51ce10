/**
 * Derives a consumer group's subscriptions, by topic name and by regex, from its current or proposed members.
 * @see Kafka's `ModernGroup`, `ConsumerGroup`
 */
import { hashSetCopyCapacity, javaStringHash, toHashMapOrder } from '#core/base/java-hash.ts';
import type { ConsumerGroup, ResolvedRegex } from './consumer-group.ts';
import type { ConsumerMember } from './consumer-member.ts';
import type { TopicImage } from './topic-image.ts';

/** The number of members that subscribe to a topic by name, and of regexes that match it. */
interface SubscriptionCount {
  byName: number;
  byRegex: number;
}

type Regexes = ReadonlyMap<string, ResolvedRegex>;

/** Returns the members with `updated` added or substituted. `replaced` is a static member's previous member ID. */
export function withUpdatedMember(
  group: ConsumerGroup,
  updated: ConsumerMember,
  replaced?: string,
): readonly ConsumerMember[] {
  const members = new Map(group.members);
  if (replaced !== undefined) members.delete(replaced);
  members.set(updated.memberId, updated);
  return [...members.values()];
}

/** Returns the number of subscribers of each regex. */
export function computeSubscribedRegexes(members: Iterable<ConsumerMember>): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { subscribedTopicRegex: regex } of members) {
    if (regex !== '') counts.set(regex, (counts.get(regex) ?? 0) + 1);
  }
  return counts;
}

/** Returns the subscription counts by topic name, including topics that do not exist. */
export function computeSubscribedTopics(
  members: Iterable<ConsumerMember>,
  regexes: Regexes,
): Map<string, SubscriptionCount> {
  const counts = new Map<string, SubscriptionCount>();
  const getOrCreateCount = (topic: string): SubscriptionCount =>
    counts.getOrInsert(topic, { byName: 0, byRegex: 0 });
  const used = new Set<string>();
  for (const { subscribedTopicNames, subscribedTopicRegex } of members) {
    for (const topic of subscribedTopicNames) getOrCreateCount(topic).byName++;
    used.add(subscribedTopicRegex);
  }
  for (const [regex, { topics }] of regexes) {
    if (used.has(regex)) for (const topic of topics) getOrCreateCount(topic).byRegex++;
  }
  return counts;
}

/**
 * Returns true if all members have the same subscription, which allows a simpler assignment algorithm.
 * @see Kafka's `SubscriptionType`
 */
export function isHomogeneous(members: readonly ConsumerMember[], regexes: Regexes): boolean {
  const counts = [...computeSubscribedTopics(members, regexes).values()];
  const [firstRegexSubscribers] = computeSubscribedRegexes(members).values();
  if (firstRegexSubscribers === undefined) return counts.every(({ byName }) => byName === members.length);
  return (
    firstRegexSubscribers === members.length &&
    counts.every(({ byName, byRegex }) => byRegex === 1 && byName === 0)
  );
}

/** Returns the topics that a member subscribes to by name or regex. */
export function getSubscribedTopicNames(member: ConsumerMember, regexes: Regexes): ReadonlySet<string> {
  const { subscribedTopicNames, subscribedTopicRegex } = member;
  const matched = regexes.get(subscribedTopicRegex)?.topics;
  if (matched === undefined || matched.size === 0) return subscribedTopicNames;
  return subscribedTopicNames.size === 0 ? matched : subscribedTopicNames.union(matched);
}

/** Returns the IDs of the named topics that exist, in Kafka's iteration order. */
export function resolveTopicIds(names: ReadonlySet<string>, topics: TopicImage): string[] {
  return orderTopicNames(names).flatMap((name) => topics.byName(name)?.id ?? []);
}

/** Returns topic names in the order of a Java HashSet built from a request or record. */
export function orderTopicNames(names: ReadonlySet<string>): string[] {
  return toHashMapOrder([...names], javaStringHash, hashSetCopyCapacity(names.size));
}

/** Returns the assignor that most members request, or undefined if none requests one. */
export function computePreferredAssignor(members: Iterable<ConsumerMember>): string | undefined {
  const votes = new Map<string, number>();
  for (const { serverAssignor } of members) {
    if (serverAssignor !== null) votes.set(serverAssignor, (votes.get(serverAssignor) ?? 0) + 1);
  }
  let preferred: string | undefined;
  for (const name of toHashMapOrder([...votes.keys()], javaStringHash)) {
    if (preferred === undefined || (votes.get(name) as number) > (votes.get(preferred) as number))
      preferred = name;
  }
  return preferred;
}

import { computeSubscribedTopics } from '../consumer/subscriptions.ts';
import type { Group } from '../group-table.ts';

/** Returns a predicate for the topics that a group subscribes to, whose offsets must be retained. */
export function subscribedTopicFilter(group: Group): (topic: string) => boolean {
  if (group.type === 'classic') return (topic) => group.isSubscribedTo(topic);
  const topics = computeSubscribedTopics(group.members.values(), group.resolvedRegexes);
  return (topic) => topics.has(topic);
}

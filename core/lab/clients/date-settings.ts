import type { DatedTopic, ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { ClusterTopic } from '../sources/cluster.ts';

/** Returns the topic that has a name now. */
export type FindTopic = (name: string) => Pick<ClusterTopic, 'createdAtMs' | 'deletionCount'> | undefined;

/**
 * Returns settings that record which topics they belong to. A template keeps the topic that it already has, and is marked if records were
 * deleted from that topic since it was set, even while the lab was closed.
 * @param isLaunch True if the client is about to use the present topics. Otherwise only missing records are added.
 */
export function dateSettings(
  settings: ProducerSettings,
  findTopic: FindTopic,
  isLaunch: boolean,
): ProducerSettings {
  const { topic, consumer, template, templateTopic, launchTopics } = settings;
  const date = (name: string): DatedTopic => {
    const stored = launchTopics?.find((each) => each.name === name)?.createdAtMs;
    const present = findTopic(name)?.createdAtMs;
    // The lab creates a client's topics before its first launch, so a restored client's missing topic has been deleted.
    return { name, createdAtMs: (isLaunch ? (present ?? stored) : (stored ?? present)) ?? 0 };
  };
  const countDeletions = ({ name, createdAtMs }: DatedTopic): number => {
    const present = findTopic(name);
    return (present?.createdAtMs ?? 0) === createdAtMs ? (present?.deletionCount ?? 0) : 0;
  };
  // Nothing tells when a restored template without a topic was set, so every deletion counts as a later one.
  const origin = templateTopic ?? {
    ...date(topic),
    deletionCount: isLaunch ? countDeletions(date(topic)) : 0,
  };
  const hasDeletedRecords = countDeletions(origin) > (origin.deletionCount ?? 0);
  return {
    ...settings,
    launchTopics: [...new Set([topic, consumer?.topic ?? topic])].map(date),
    ...(template && { templateTopic: hasDeletedRecords ? { ...origin, hasDeletedRecords } : origin }),
  };
}

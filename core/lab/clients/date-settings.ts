import { listNamedTopics } from '#core/lab-api/record-template.ts';
import type { DatedTopic, ProducerSettings, RecordTopic } from '#core/lab-api/views/lab-views.ts';
import type { ClusterTopic } from '../cluster/cluster.ts';

/** Returns the topic that has a name now. */
export type FindTopic = (name: string) => Pick<ClusterTopic, 'createdAtMs' | 'deletionCount'> | undefined;

/**
 * Returns settings that record which topics they belong to. A pattern or a list keeps the topics that it already has, and each is marked
 * if records were deleted from it since, even while the lab was closed.
 * @param isLaunch True if the client is about to use the present topics. Otherwise only missing records are added.
 */
export function dateSettings(
  settings: ProducerSettings,
  findTopic: FindTopic,
  isLaunch: boolean,
): ProducerSettings {
  const { topic, consumer, template, list, launchTopics } = settings;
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
  const recorded = settings.recordTopics ?? [];
  const used: RecordTopic[] = [
    ...(template?.topic === undefined ? [date(topic)] : []),
    ...listNamedTopics(settings).map((name) => ({ ...date(name), isNamed: true })),
  ];
  const added = used
    .filter(
      (each) => (isLaunch || recorded.length === 0) && !recorded.some((other) => isSameUse(each, other)),
    )
    // Nothing tells when a restored template without a topic was set, so every deletion counts as a later one.
    .map((each) => ({ ...each, deletionCount: isLaunch ? countDeletions(each) : 0 }));
  const recordTopics = [...recorded, ...added].map((each) =>
    countDeletions(each) > (each.deletionCount ?? 0) ? { ...each, hasDeletedRecords: true } : each,
  );
  return {
    ...settings,
    launchTopics: [...new Set([topic, consumer?.topic ?? topic])].map(date),
    ...((template ?? list) && { recordTopics }),
  };
}

function isSameUse(a: RecordTopic, b: RecordTopic): boolean {
  return a.name === b.name && a.createdAtMs === b.createdAtMs && a.isNamed === b.isNamed;
}

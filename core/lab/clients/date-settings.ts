import type { DatedTopic, ProducerSettings } from '#core/lab-api/views/lab-views.ts';

/** Returns the creation time (epoch ms) of the topic that has a name now, or undefined if there is none or it is unknown. */
export type FindCreationTime = (topic: string) => number | undefined;

/**
 * Returns settings that record which topics they belong to. A template keeps the topic that it already has.
 * @param isLaunch True if the client is about to use the present topics. Otherwise only missing records are added.
 */
export function dateSettings(
  settings: ProducerSettings,
  findTime: FindCreationTime,
  isLaunch: boolean,
): ProducerSettings {
  const { topic, consumer, template, templateTopic, launchTopics } = settings;
  const date = (name: string): DatedTopic[] => {
    const stored = launchTopics?.find((each) => each.name === name)?.createdAtMs;
    // The lab creates a client's topics before its first launch, so a restored client's missing topic has been deleted.
    const createdAtMs = isLaunch ? (findTime(name) ?? stored) : (stored ?? findTime(name) ?? 0);
    return createdAtMs === undefined ? [] : [{ name, createdAtMs }];
  };
  return {
    ...settings,
    launchTopics: [...new Set([topic, consumer?.topic ?? topic])].flatMap(date),
    ...(template && { templateTopic: templateTopic ?? date(topic)[0] }),
  };
}

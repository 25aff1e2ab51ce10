import { listNamedTopics } from './record-template.ts';
import type { ProducerSettings } from './views/lab-views.ts';

/**
 * Returns what the deletion of a topic does to a client, whose next Metadata request would create the topic again. A producer whose
 * records name another topic, or that has another of its own, is only killed, so that it keeps its records.
 * @param writtenTopics The topics that it has written to.
 */
export function findDeletionEffect(
  topic: string,
  settings: ProducerSettings,
  writtenTopics: readonly string[],
): 'removed' | 'killed' | 'none' {
  if (settings.consumer?.role === 'consumer') return 'none';
  const used = [settings.topic, ...listNamedTopics(settings)];
  if (used.every((each) => each === topic)) return 'removed';
  return [...used, ...writtenTopics].includes(topic) ? 'killed' : 'none';
}

import type { ProcessView } from './views/lab-views.ts';

type Client = Pick<ProcessView, 'id' | 'workspace' | 'settings'>;

/** Returns true if `other` is a producer itself or another instance of it, which has its transactional ID, its topic and its records. */
export function isInstanceOf(producer: Client, other: Client): boolean {
  const { transactionalId, topic } = producer.settings;
  if (transactionalId === null) return other.id === producer.id;
  const { workspace, settings } = other;
  return (
    workspace === producer.workspace &&
    settings.transactionalId === transactionalId &&
    settings.topic === topic &&
    !settings.consumer
  );
}

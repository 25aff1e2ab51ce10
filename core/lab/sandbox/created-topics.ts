/** Remembers which topics the user created in the sandbox, because an export must tell them from those of external applications. */
import * as v from 'valibot';
import type { LabContext } from '../runs/lab-context.ts';
import type { StateStore } from '../state-store.ts';

const STATE_KEY = 'sandboxTopicIds';
/** Deleted topics are not pruned, because the list also covers the cluster of the other broker count. */
const TOPICS_MAX = 1_000;

/** Records a topic that the sandbox has just created. Ignores disk errors. */
export function rememberCreatedTopic({ state, cluster }: LabContext, topic: string): void {
  const id = cluster.metadata.topic(topic)?.id;
  if (id !== undefined) state.tryWrite(STATE_KEY, [...readTopicIds(state), id].slice(-TOPICS_MAX));
}

/** Returns the names of the existing topics that the sandbox created. */
export function listCreatedTopics({ state, cluster }: LabContext): readonly string[] {
  const ids = new Set(readTopicIds(state));
  return cluster.metadata.topics().flatMap(({ id, name }) => (ids.has(id) ? name : []));
}

function readTopicIds(state: StateStore): readonly string[] {
  return state.read(STATE_KEY, v.array(v.string())) ?? [];
}

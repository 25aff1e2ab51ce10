/**
 * Records which topics the user created in the sandbox and which topics external applications changed. Start afresh needs confirmation to
 * delete the latter.
 */
import * as v from 'valibot';
import type { Scope } from '#core/base/scope.ts';
import type { Exchange } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { OffsetCommit } from '#core/protocol/messages/08-offset-commit.ts';
import { TxnOffsetCommit } from '#core/protocol/messages/28-txn-offset-commit.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
import type { StateStore } from '../storage/state-store.ts';
import type { SandboxLab } from './sandbox-lab.ts';

const STATE_KEY = 'sandboxTopicIds';
const EXTERNAL_KEY = 'externalTopicIds';
/** Deleted topics are not pruned, because the list also covers the cluster of the other broker count. */
const TOPICS_MAX = 1_000;

/** Records a topic that the sandbox has just created. Ignores disk errors. */
export function rememberCreatedTopic({ state, cluster }: SandboxLab, topic: string): void {
  const id = cluster.metadata.topic(topic)?.id;
  if (id !== undefined) state.tryWrite(STATE_KEY, [...readTopicIds(state), id].slice(-TOPICS_MAX));
}

/** Returns the names of the existing topics that the sandbox created. */
export function listCreatedTopics({ state, cluster }: SandboxLab): readonly string[] {
  const ids = new Set(readTopicIds(state));
  return cluster.metadata.topics().flatMap(({ id, name }) => (ids.has(id) ? name : []));
}

/**
 * Returns the IDs of the topics to which an external client has sent records or offsets, also in an earlier launch. Until `scope` is
 * closed, a topic joins the set before the broker handles such a request.
 */
export function trackExternalTopics(
  { cluster, workspaces }: SandboxLab,
  state: StateStore,
  scope: Scope,
): ReadonlySet<string> {
  const ids = new Set(readTopicIds(state, EXTERNAL_KEY));
  const stop = cluster.brokerEvents?.observeArrival((exchange) => {
    if (workspaces.isLabClient(exchange.clientId ?? '')) return;
    const { metadata } = cluster;
    const { size } = ids;
    for (const { name, topicId = '' } of listChangedTopics(exchange)) {
      if (ids.has(topicId)) continue;
      const topic = metadata.topic(name) ?? metadata.topics().find(({ id }) => id === topicId);
      if (topic !== undefined) ids.add(topic.id);
    }
    if (ids.size > size) state.tryWrite(EXTERNAL_KEY, [...ids].slice(-TOPICS_MAX));
  });
  if (stop) scope.add(stop);
  return ids;
}

function listChangedTopics({ api, request }: Exchange): readonly { name: string; topicId?: string }[] {
  if (api === Produce) return (request as RequestData<typeof Produce>).topicData;
  if (api === OffsetCommit) return (request as RequestData<typeof OffsetCommit>).topics;
  return api === TxnOffsetCommit ? (request as RequestData<typeof TxnOffsetCommit>).topics : [];
}

function readTopicIds(state: StateStore, key = STATE_KEY): readonly string[] {
  return state.read(key, v.array(v.string())) ?? [];
}

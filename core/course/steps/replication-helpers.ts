/** Helpers for the scenarios that kill one of three brokers. Their topics have one partition. */

import { requireNonNull } from '#core/base/assert.ts';
import { ADMIN_CLIENT_ID } from '#core/lab/clients/lab-clients.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { type ClusterPartition, requireCapability } from '#core/lab/cluster/cluster.ts';
import { awaitOutcome, send } from '#core/lab/runs/producer-actions.ts';
import { sendRawRequest } from '#core/lab/runs/scenarios/raw-request.ts';
import type { ScriptContext } from '#core/lab/runs/scenarios/script-context.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { TRANSACTION_KEY_TYPE } from '#core/protocol/request-resources.ts';
import { markHandled } from './producer-helpers.ts';
import { createOrders, getStatePartition } from './transaction-helpers.ts';

/**
 * Creates a topic with three replicas. The first broker leads it, and the second takes over after a failure.
 */
export function createReplicatedTopic(
  context: ScriptContext,
  name: string,
  {
    replicas = [1, 2, 3],
    minIsr = '2',
  }: { readonly replicas?: readonly number[]; readonly minIsr?: string } = {},
): Promise<string> {
  return context.createTopic(name, { replicas: [replicas], config: { 'min.insync.replicas': minIsr } });
}

/** Returns the current state of a topic's partition. */
export function getPartition(context: ScriptContext, topic: string, partition = 0): ClusterPartition {
  return requireNonNull(context.partitions(topic)[partition], `partition ${partition} of ${topic}`);
}

/**
 * Sends one record whose key and value are `key`. Resolves with `NONE` or the name of the error from send().
 */
export function sendKey(process: LabProcess, key: string): Promise<string> {
  return markHandled(awaitOutcome(send(process, createOrders(0, key))));
}

/**
 * Waits until every in-sync replica has the leader's whole log, which must have at least `recordCount`
 * records.
 */
export async function waitForReplication(
  context: ScriptContext,
  topic: string,
  recordCount = 0,
): Promise<void> {
  await context.eventually(() => {
    const { highWatermark, logEndOffset } = getPartition(context, topic);
    return highWatermark >= Math.max(logEndOffset, recordCount);
  }, `The followers of ${topic} did not catch up.`);
}

/** Kills a broker and waits until it has left the ISR of a topic. */
export async function killBroker(context: ScriptContext, nodeId: number, topic: string): Promise<void> {
  await requireCapability(context.lab.cluster, 'control').stop('crash', nodeId);
  await context.eventually(
    () => !getPartition(context, topic).isr.includes(nodeId),
    `Broker ${nodeId} did not leave the ISR.`,
  );
}

/** Starts a killed broker and waits until it has rejoined the ISR of a topic. */
export async function startBroker(context: ScriptContext, nodeId: number, topic: string): Promise<void> {
  await requireCapability(context.lab.cluster, 'control').start(nodeId);
  await context.eventually(
    () => getPartition(context, topic).isr.includes(nodeId),
    `Broker ${nodeId} did not rejoin the ISR.`,
  );
}

/** Returns the __transaction_state partition of a transactional ID, whose leader is its coordinator. */
export function getCoordinatorPartition(context: ScriptContext, transactionalId: string): ClusterPartition {
  return getPartition(context, TRANSACTION_STATE, getStatePartition(context, transactionalId));
}

/**
 * Creates __transaction_state with a FindCoordinator request, and returns the brokers in the order in which
 * they would coordinate an ID.
 */
export async function listCoordinators(
  context: ScriptContext,
  transactionalId: string,
): Promise<readonly number[]> {
  const { platform, cluster } = context.lab;
  const body = { keyType: TRANSACTION_KEY_TYPE, coordinatorKeys: [transactionalId], key: '' };
  const request = { api: FindCoordinator, version: 4, body, port: cluster.port, clientId: ADMIN_CLIENT_ID };
  await context.eventually(
    async () => (await sendRawRequest(platform, request)).coordinators[0]?.errorCode === 0,
    'No transaction coordinator became available.',
  );
  return getCoordinatorPartition(context, transactionalId).replicas;
}

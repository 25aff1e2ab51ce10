/** Limits the fault editor to rules that can fire. */

import { classifyGuarantee, getAcks } from '#core/lab-api/guarantee.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import { ANY_API, type FaultForm } from './fault-rules.ts';

type Sender = Pick<ProcessView, 'role' | 'settings' | 'transactionVersion'>;

/** The APIs whose requests name a topic, and those whose requests name a transactional ID. */
const TOPIC_APIS =
  /Produce$|Fetch|Topic|Partition|Configs|^(List|Txn)?Offset|^(Metadata|DeleteRecords|DescribeProducers|DescribeLogDirs|ElectLeaders|ConsumerGroupHeartbeat)$/;
const TRANSACTIONAL_APIS = /Txn|^(InitProducerId|Produce|FindCoordinator)$/;

function listSentApis({ role, settings, transactionVersion }: Sender): string[] {
  const [produces, consumes] = [role !== 'consumer', role !== 'producer'];
  const isTransactional = settings.transactionalId !== null;
  const addsPartitions = isTransactional && transactionVersion !== 2;
  const rows: readonly (readonly [boolean, ...string[]])[] = [
    [true, 'ApiVersions', 'Metadata'],
    [produces, 'Produce'],
    [produces && classifyGuarantee(settings) === 'idempotent', 'InitProducerId'],
    [isTransactional, 'FindCoordinator', 'InitProducerId', 'EndTxn'],
    [addsPartitions, 'AddPartitionsToTxn'],
    [addsPartitions && consumes, 'AddOffsetsToTxn'],
    [consumes, isTransactional ? 'TxnOffsetCommit' : 'OffsetCommit'],
    [
      consumes,
      'FindCoordinator',
      'JoinGroup',
      'SyncGroup',
      'Heartbeat',
      'OffsetFetch',
      'ListOffsets',
      'Fetch',
    ],
  ];
  return rows.flatMap(([isSent, ...apis]) => (isSent ? apis : []));
}

/**
 * Returns the options that the editor offers, and its values without those that could never match.
 * @param sender The lab process with the form's client.id. Any other client may send every API.
 */
export function limitFaultForm(form: FaultForm, allApis: readonly string[], sender: Sender | undefined) {
  const sent = sender ? listSentApis(sender) : allApis;
  const api = sent.includes(form.api) ? form.api : ANY_API;
  const hasTopic = api === ANY_API || TOPIC_APIS.test(api);
  const hasTransactionalId =
    sender?.settings.transactionalId !== null && (api === ANY_API || TRANSACTIONAL_APIS.test(api));
  const hasResponse = !(sender && api === 'Produce' && getAcks(sender.settings) === '0');
  const values: FaultForm = {
    ...form,
    api,
    ...(!hasTopic && { topic: '' }),
    ...(!hasTransactionalId && { transactionalId: '' }),
    ...(!hasResponse && {
      phase: 'request',
      action: form.action === 'loseResponse' ? 'loseRequest' : form.action,
    }),
  };
  return {
    apis: allApis.filter((each) => sent.includes(each)),
    hasTopic,
    hasTransactionalId,
    hasResponse,
    values,
  };
}

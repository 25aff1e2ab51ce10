import { Task } from '#core/base/task.ts';
import type { ClientPlatform } from '#core/client/client-platform.ts';
import type { ConnectionSettings } from '#core/client/security/connection-settings.ts';
import { Coverage } from '#core/doctor/coverage.ts';
import { describeExpiry } from '#core/doctor/rules/epoch-rules.ts';
import type { DiagnosisDetail } from '#core/lab-api/views/diagnosis-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { RemoteCluster } from '../backends/remote/remote-cluster.ts';
import { toLogSource } from '../recording/cluster-source.ts';
import { sampleStateLog } from './sample-logs.ts';
import { groupStateRecords } from './state-records.ts';

/** Describes the expiry of a transactional ID on a cluster. Returns undefined if no recent record shows one, or none is readable. */
export async function readExpiry(
  platform: ClientPlatform,
  settings: ConnectionSettings,
  transactionalId: string,
): Promise<DiagnosisDetail | undefined> {
  const task = new Task({ clock: platform.clock });
  const records = await new Coverage(task).read([], async () => {
    const cluster = await RemoteCluster.connect({ platform, settings });
    try {
      const log = {
        topic: TRANSACTION_STATE,
        partition: cluster.metadata.coordinatorPartition(transactionalId),
      };
      return await sampleStateLog(toLogSource(cluster), cluster.logs.describePartition(log), task);
    } finally {
      await cluster.close();
    }
  });
  const { histories, expiries } = groupStateRecords(records ?? []);
  // An ID that is in use again is hidden for another reason, such as an ACL.
  const expiry = histories.has(transactionalId) ? undefined : expiries.get(transactionalId);
  return expiry && describeExpiry(transactionalId, expiry);
}

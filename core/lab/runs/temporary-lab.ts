import type { ProcessLauncher } from '../clients/producers/launcher.ts';
import type { TemporaryDirectory } from '../storage/temporary-directory.ts';
import type { LabContext, TemporaryLab, TemporaryLabOptions } from './lab-context.ts';

/**
 * The configs of a temporary cluster with several brokers. A killed broker is fenced at once, so the session
 * timeout can be long enough that a busy machine never changes an ISR.
 */
export const CLUSTER_CONFIG = {
  'broker.session.timeout.ms': '120000',
  'replica.lag.time.max.ms': '120000',
  'auto.leader.rebalance.enable': 'false',
  'offsets.topic.num.partitions': '1',
  'transaction.state.log.num.partitions': '1',
};

/** The options in which a temporary lab differs from the user's. */
interface LabOverrides extends TemporaryLabOptions {
  readonly launcher: ProcessLauncher;
  readonly directory: string;
  readonly port: number;
  readonly brokerConfig: { readonly [key: string]: string };
}

/** Starts a lab on free ports and in `home`, which it takes over. It has its own bus, history and processes. */
export async function startTemporaryLab(
  launcher: ProcessLauncher,
  home: TemporaryDirectory,
  options: TemporaryLabOptions,
  start: (overrides: LabOverrides) => Promise<LabContext & { stop(): Promise<void> }>,
): Promise<TemporaryLab> {
  const lab = await start({
    ...options,
    // Closing the shared launcher would kill the processes of the user's lab.
    launcher: {
      pauseMethod: launcher.pauseMethod,
      launch: (listener) => launcher.launch(listener),
      close: async () => undefined,
    },
    directory: home.path,
    port: 0,
    brokerConfig: { ...(options.brokerCount === 3 && CLUSTER_CONFIG), ...options.brokerConfig },
  }).catch((error: unknown) => {
    home.remove();
    throw error;
  });
  const stop = async (mode: 'clean' | 'crash'): Promise<void> => {
    await Promise.allSettled(lab.processes.all().map((process) => process.kill()));
    await lab.cluster.close(mode).finally(() => lab.stop());
  };
  return {
    lab,
    // A clean shutdown writes the index and checkpoint files, which the user can open.
    stop: () => stop('clean'),
    // A crash avoids flushing logs that are about to be deleted.
    remove: () => stop('crash').finally(() => home.remove()),
  };
}

/**
 * Returns the replicas of each partition, with leaders assigned round-robin from broker 1. Unlike Kafka's
 * assignment, it is not random.
 */
export function assignReplicas(partitions: number, brokerCount: number, replicationFactor = 1): number[][] {
  return Array.from({ length: partitions }, (_, partition) =>
    Array.from({ length: replicationFactor }, (_, replica) => ((partition + replica) % brokerCount) + 1),
  );
}

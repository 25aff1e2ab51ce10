import type { Lab, LabOptions } from '../lab.ts';
import type { TemporaryLab, TemporaryLabOptions } from './lab-context.ts';

/**
 * The configs of a temporary cluster with several brokers. A killed broker is fenced at once, so the session timeout can be long
 * enough that a busy machine never changes an ISR.
 */
const CLUSTER_CONFIG = {
  'broker.session.timeout.ms': '120000',
  'replica.lag.time.max.ms': '120000',
  'replica.fetch.backoff.ms': '20',
  'auto.leader.rebalance.enable': 'false',
  'offsets.topic.num.partitions': '1',
  'transaction.state.log.num.partitions': '1',
};

/**
 * Starts a lab on free ports and a temporary directory. It has its own bus, history and processes.
 * @param start `Lab.start`.
 * @param parent The options of the user's lab, whose host services are shared.
 */
export async function startTemporaryLab(
  start: (options: LabOptions) => Promise<Lab>,
  { platform, launcher, brokers, machine, installation }: LabOptions,
  options: TemporaryLabOptions,
): Promise<TemporaryLab> {
  const home = brokers.createDirectory();
  const lab = await start({
    ...options,
    platform,
    // Closing the shared launcher would kill the processes of the user's lab.
    launcher: {
      pauseMethod: launcher.pauseMethod,
      launch: (listener) => launcher.launch(listener),
      close: async () => undefined,
    },
    brokers,
    machine,
    installation,
    directory: home.directory,
    port: 0,
    brokerConfig: options.brokerCount > 1 ? CLUSTER_CONFIG : {},
  }).catch(async (error: unknown) => {
    await home.remove();
    throw error;
  });
  const remove = async (): Promise<void> => {
    try {
      await Promise.all(lab.processes.all().map((process) => process.kill()));
      // A crash avoids flushing logs that are about to be deleted.
      await lab.cluster.control?.stop('crash');
      await lab.stop();
    } finally {
      await home.remove();
    }
  };
  return { lab, remove };
}

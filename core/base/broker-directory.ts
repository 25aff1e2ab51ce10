/** The name of the settings file in the lab's data directory, without `.json`. No log snapshot contains it. */
export const LAB_SETTINGS = 'fencepost-lab';

/** Returns the log directory of a broker within the data directory of a cluster with several brokers. */
export function getBrokerDirectory(directory: string, nodeId: number): string {
  return `${directory}/broker-${nodeId}`;
}

/** Returns the parent of a path that is named like a broker's log directory, or undefined for any other path. */
export function findClusterDirectory(path: string): string | undefined {
  return /^(.*)[\\/]broker-\d+$/.exec(path)?.[1];
}

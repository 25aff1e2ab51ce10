/**
 * `meta.properties`, the Java properties file with a data directory's cluster and node IDs. Version 0 is used with
 * ZooKeeper and version 1 with KRaft.
 * @see Kafka's `MetaProperties`, `MetaPropertiesEnsemble`
 */

import type { Disk } from '#core/base/disk.ts';
import type { Random } from '#core/base/random.ts';
import { readSmallFile } from '#core/base/read-small-file.ts';
import { parseProperties } from '#core/config/definition/parse-properties.ts';
import { randomUuid, ZERO_UUID } from '#core/protocol/uuid.ts';

export const META_PROPERTIES_FILE = 'meta.properties';

export interface MetaProperties {
  readonly clusterId: string;
  readonly nodeId: number;
  /** Absent before Kafka 3.7. */
  readonly directoryId: string | undefined;
}

/** Default values for the IDs that a ZooKeeper-era directory may omit. */
export const DEFAULT_META_PROPERTIES: MetaProperties = {
  clusterId: ZERO_UUID,
  nodeId: 1,
  directoryId: undefined,
};

/** The parsed contents of `meta.properties`. */
export interface ParsedMetaProperties extends MetaProperties {
  readonly version: 0 | 1;
}

/** Parses the file's text. Returns the reason as a string if Kafka would reject it. */
export function parseMetaProperties(text: string): ParsedMetaProperties | string {
  const values = new Map(parseProperties(text).entries.map(({ key, value }) => [key, value.trim()]));
  const version = Number(values.get('version') ?? 0);
  if (version !== 0 && version !== 1) return `version ${values.get('version')} is not supported`;
  const defaults = version === 0 ? DEFAULT_META_PROPERTIES : undefined;
  const nodeKey = version === 0 ? 'broker.id' : 'node.id';
  const clusterId = values.get('cluster.id') ?? defaults?.clusterId;
  const nodeId = Number(values.get(nodeKey) ?? defaults?.nodeId);
  if (clusterId === undefined) return 'cluster.id is missing';
  if (!Number.isInteger(nodeId) || nodeId < 0) return `${nodeKey} is missing or not a number`;
  return { version, clusterId, nodeId, directoryId: values.get('directory.id') };
}

/** Reads the file of a log directory. Returns undefined if it is missing or malformed. */
export function readMetaProperties(disk: Disk, directory: string): ParsedMetaProperties | undefined {
  const path = `${directory}/${META_PROPERTIES_FILE}`;
  const meta = disk.exists(path)
    ? parseMetaProperties(readSmallFile(disk, path).toString('utf8'))
    : undefined;
  return typeof meta === 'string' ? undefined : meta;
}

/** Returns the cluster ID of a log directory, or '' if it records none. */
export function readClusterId(disk: Disk, directory: string): string {
  const { clusterId } = readMetaProperties(disk, directory) ?? DEFAULT_META_PROPERTIES;
  return clusterId === DEFAULT_META_PROPERTIES.clusterId ? '' : clusterId;
}

/** Atomically writes a directory's `meta.properties`. */
export function writeMetaProperties(disk: Disk, directory: string, properties: MetaProperties): void {
  disk.replace(`${directory}/${META_PROPERTIES_FILE}`, formatMetaProperties(properties));
}

/** Formats a version 1 `meta.properties` file. */
export function formatMetaProperties(properties: MetaProperties): string {
  const lines = [
    '#',
    `node.id=${properties.nodeId}`,
    ...(properties.directoryId === undefined ? [] : [`directory.id=${properties.directoryId}`]),
    'version=1',
    `cluster.id=${properties.clusterId}`,
    '',
  ];
  return lines.join('\n');
}

/**
 * Generates the IDs for a new directory. As in Kafka, they never start with a dash, which would look like a
 * command-line option.
 */
export function generateMetaProperties(
  random: Random,
  nodeId: number,
  clusterId = randomUuid(random),
): MetaProperties {
  return { clusterId, nodeId, directoryId: randomUuid(random) };
}

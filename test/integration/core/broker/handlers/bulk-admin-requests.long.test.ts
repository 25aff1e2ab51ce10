/** A request for 100 resources must batch its writes to the cluster file and finish them before responding. */

import fs from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { errorCode } from '#core/protocol/errors.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { DeleteTopics } from '#core/protocol/messages/20-delete-topics.ts';
import { CreatePartitions } from '#core/protocol/messages/37-create-partitions.ts';
import { IncrementalAlterConfigs } from '#core/protocol/messages/44-incremental-alter-configs.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { TestClient } from '../../../../support/broker/broker-harness.ts';
import { BrokerHarness } from '../../../../support/broker/broker-harness.ts';
import { FailingDisk } from '../../../../support/fakes/failing-disk.ts';

const NAMES = Array.from({ length: 100 }, (_, i) => `t${i}`);
const TOPIC = 2;
const GROUP = 32;
const SET = 0;

let harness: BrokerHarness;
let client: TestClient;
let writes = 0;
let isFull = false;

beforeEach(async () => {
  isFull = false;
  harness = await BrokerHarness.start({
    diskOver(disk) {
      const watched = new FailingDisk(disk);
      watched.fails = (operation, path) => {
        if (operation !== 'replace' || !path.endsWith('/fencepost.json')) return undefined;
        writes++;
        return isFull ? 'ENOSPC' : undefined;
      };
      return watched;
    },
  });
  client = await harness.connect();
  writes = 0;
});
afterEach(() => harness.end());

/** Reads the cluster file from disk. */
function readClusterFile(): {
  readonly topics: readonly { readonly name: string; readonly leaderEpochs: readonly number[] }[];
} {
  return JSON.parse(fs.readFileSync(`${harness.directory}/data/fencepost.json`, 'utf8'));
}

async function create(): Promise<readonly number[]> {
  const topics = NAMES.map((name) => ({
    name,
    numPartitions: 1,
    replicationFactor: 1,
    assignments: [],
    configs: [],
  }));
  const response = await client.request(CreateTopics, 7, { topics });
  return response.topics.map(({ errorCode }) => errorCode);
}

async function configure(resourceType: number, name: string, value: string): Promise<readonly number[]> {
  const configs = [{ name, configOperation: SET, value }];
  const resources = NAMES.map((resourceName) => ({ resourceType, resourceName, configs }));
  const { responses } = await client.request(IncrementalAlterConfigs, 1, { resources, validateOnly: false });
  return responses.map(({ errorCode }) => errorCode);
}

const SUCCESS = NAMES.map(() => 0);

describe('100 topics in one request', () => {
  test('are created with one write, before the response', async () => {
    expect(await create()).toEqual(SUCCESS);
    expect(writes).toBe(1);
    expect(readClusterFile().topics.map(({ name }) => name)).toEqual(NAMES);
    const partitions = NAMES.map(
      (topic) => harness.broker.partitions.log({ topic, partition: 0 })?.leaderEpoch,
    );
    expect(partitions).toEqual(SUCCESS);
  });

  test('are auto-created by Metadata with one write', async () => {
    await client.request(Metadata, 8, {
      topics: NAMES.map((name) => ({ name })),
      allowAutoTopicCreation: true,
    });
    expect(writes).toBe(1);
    expect(readClusterFile().topics.map(({ name }) => name)).toEqual(NAMES);
  });

  test('gain partitions with one write', async () => {
    await create();
    writes = 0;
    const topics = NAMES.map((name) => ({ name, count: 2, assignments: null }));
    const { results } = await client.request(CreatePartitions, 3, {
      topics,
      timeoutMs: 1000,
      validateOnly: false,
    });
    expect(results.map(({ errorCode }) => errorCode)).toEqual(SUCCESS);
    expect(writes).toBe(1);
    expect(readClusterFile().topics.every(({ leaderEpochs }) => leaderEpochs.length === 2)).toBe(true);
    expect(NAMES.every((topic) => harness.broker.partitions.log({ topic, partition: 1 }) !== undefined)).toBe(
      true,
    );
  });

  test('are deleted with two writes, one for the intent and one for completion', async () => {
    await create();
    writes = 0;
    const topics = NAMES.map((name) => ({ name, topicId: ZERO_UUID }));
    const { responses } = await client.request(DeleteTopics, 6, { topics, timeoutMs: 1000 });
    expect(responses.map(({ errorCode }) => errorCode)).toEqual(SUCCESS);
    expect(writes).toBe(2);
    expect(readClusterFile()).toMatchObject({ topics: [], deletedTopicIds: [] });
  });

  test('are reconfigured with one write', async () => {
    await create();
    writes = 0;
    expect(await configure(TOPIC, 'retention.ms', '5')).toEqual(SUCCESS);
    expect(writes).toBe(1);
    await harness.restart();
    const configs = harness.broker.metadata.topics().map(({ overrides }) => overrides['retention.ms']);
    expect(configs).toEqual(NAMES.map(() => '5'));
  });

  test('are not created if the write fails', async () => {
    isFull = true;
    expect(await create()).toEqual(NAMES.map(() => errorCode('KAFKA_STORAGE_ERROR')));
    expect(harness.broker.metadata.topics()).toEqual([]);
    isFull = false;
    expect(await create()).toEqual(SUCCESS);
  });
});

test('100 groups are reconfigured with one write', async () => {
  expect(await configure(GROUP, 'consumer.session.timeout.ms', '50000')).toEqual(SUCCESS);
  expect(writes).toBe(1);
});

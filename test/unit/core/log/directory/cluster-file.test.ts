import fs from 'node:fs';
import path from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { ClusterFile, readClusterState } from '#core/log/directory/cluster-file.ts';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

let directory: string;
beforeEach(() => {
  directory = createTestDirectory();
});
afterEach(() => removeRecursively(directory));

const disk = new NodeDisk();
const topic = {
  name: 'orders',
  id: 'AAAAAAAAAAAAAAAAAAAAAQ',
  leaderEpochs: [0, 3],
  configs: { 'retention.ms': '5' },
};

describe('fencepost.json', () => {
  test('defaults to an empty state without creating the file', () => {
    expect(new ClusterFile(disk, directory).state).toMatchObject({ topics: [], nextProducerId: 0 });
    expect(fs.readdirSync(directory)).toEqual([]);
  });

  test('persists every update', () => {
    const file = new ClusterFile(disk, directory);
    file.update({ topics: [topic], nextProducerId: 1000 });
    file.update({ transactionVersion: 1, featuresEpoch: 2 });
    expect(readClusterState(disk, directory)).toEqual(file.state);
    expect(file.state).toMatchObject({ topics: [topic], transactionVersion: 1, nextProducerId: 1000 });
  });

  test('has one line per topic', () => {
    const file = new ClusterFile(disk, directory);
    file.update({ topics: [topic, { ...topic, name: 'payments' }] });
    const lines = fs.readFileSync(path.join(directory, 'fencepost.json'), 'utf8').split('\n');
    expect(lines.filter((line) => line.includes('"name"'))).toHaveLength(2);
  });

  test('keeps its in-memory state if a write fails', () => {
    const file = new ClusterFile(disk, directory);
    removeRecursively(directory);
    expect(() => file.update({ nextProducerId: 5 })).toThrow('ENOENT');
    expect(file.state.nextProducerId).toBe(0);
  });

  test.each([
    ['no JSON', '{"version":1,'],
    ['another version', '{"version":2,"topics":[],"featuresEpoch":1,"nextProducerId":0}'],
    ['null', 'null'],
    ['no topics', '{"version":1,"featuresEpoch":1,"nextProducerId":0}'],
    ['a topic without epochs', '{"version":1,"topics":[{"name":"a"}],"featuresEpoch":1,"nextProducerId":0}'],
    ['a negative producer id', '{"version":1,"topics":[],"featuresEpoch":1,"nextProducerId":-1}'],
  ])('is rejected if it contains %s', (_, text) => {
    fs.writeFileSync(path.join(directory, 'fencepost.json'), text);
    expect(() => readClusterState(disk, directory)).toThrow(LogDirectoryError);
  });
});

/** The checkpoint and partition.metadata expectations follow Kafka 4.3.1's own parsers. */
import { expect, test } from 'vitest';
import { parseMetaProperties } from '#core/log/directory/meta-properties.ts';
import { parseOffsetCheckpoint, parsePartitionMetadata } from '#core/protocol/stored/text-files.ts';

const ID = 'k5T05MNcR3q2hykuMyem9A';

test.each(['0\r\n1\r\nt 0 7\r\n', '0\r1\rt 0 7', '+0\n01\nt\t+0  7 \n'])(
  'reads the checkpoint %j',
  (text) => {
    expect(parseOffsetCheckpoint(text)).toEqual({
      entries: [{ topic: 't', partition: 0, offset: 7n }],
      problem: null,
    });
  },
);

test.each(['', '0', '0\n'])('treats the checkpoint %j as empty', (text) => {
  expect(parseOffsetCheckpoint(text)).toEqual({ entries: [], problem: null });
});

test.each(['\n', '0 \n0\n', '0\n1\n t 0 7\n', '0\n1\nt 0 7\n\n'])('rejects the checkpoint %j', (text) => {
  expect(parseOffsetCheckpoint(text).problem).not.toBeNull();
});

test.each([
  [`version: 0\r\ntopic_id: ${ID}\r\n`, ID],
  [`version:\t 0\ntopic_id:  ${ID}\n\nx`, ID],
  [`\ufeffversion: 1\rtopic_id: ${ID}==`, ID],
  [`version:0\ntopic_id:${ID}`, undefined],
  [`version: 0\ntopic_id: ${ID} `, undefined],
  ['', undefined],
])('reads partition.metadata %j as %s', (text, topicId) => {
  expect(parsePartitionMetadata(text)?.topicId).toBe(topicId);
});

test('reads meta.properties in any Java properties syntax, without a directory ID', () => {
  expect(parseMetaProperties('! comment\rversion : 1\r  node.id 4\rcluster.id=a\\\r  \\u0062')).toEqual({
    version: 1,
    nodeId: 4,
    clusterId: 'ab',
  });
});

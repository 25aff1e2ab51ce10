/** The committed offsets of a consumer group on a scripted broker. */
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import type { ClientHarness } from './client-harness.ts';
import type { AnyMessage } from './scripted-broker.ts';

export interface ScriptedGroup {
  /** Offset and leader epoch by partition. */
  readonly committed: Map<number, { readonly offset: number; readonly leaderEpoch: number }>;
}

function buildNumberedBatch(baseOffset: number, count: number): Buffer {
  const records = Array.from({ length: count }, (_, i) => ({
    timestamp: 1,
    key: null,
    value: Buffer.from(`${baseOffset + i}`),
  }));
  return buildBatch({ records, baseOffset, partitionLeaderEpoch: 0 });
}

/** Installs handlers that store committed offsets and serve ten records from each partition. */
export function scriptGroup({ broker, clock }: ClientHarness): ScriptedGroup {
  const committed: ScriptedGroup['committed'] = new Map();
  broker.on('OffsetCommit', ({ topics }) => ({
    topics: topics.map(({ name, partitions }: AnyMessage) => ({
      name,
      partitions: partitions.map(({ partitionIndex, committedOffset, committedLeaderEpoch }: AnyMessage) => {
        committed.set(partitionIndex, { offset: committedOffset, leaderEpoch: committedLeaderEpoch });
        return { partitionIndex, errorCode: 0 };
      }),
    })),
  }));
  broker.on('OffsetFetch', ({ groups }) => ({
    groups: groups.map(({ groupId, topics }: AnyMessage) => ({
      groupId,
      errorCode: 0,
      topics: topics.map(({ name, partitionIndexes }: AnyMessage) => ({
        name,
        partitions: partitionIndexes.map((partitionIndex: number) => ({
          partitionIndex,
          committedOffset: committed.get(partitionIndex)?.offset ?? -1,
          committedLeaderEpoch: committed.get(partitionIndex)?.leaderEpoch ?? -1,
          metadata: '',
          errorCode: 0,
        })),
      })),
    })),
  }));
  broker.on('ListOffsets', ({ topics }) => ({
    topics: topics.map(({ name, partitions }: AnyMessage) => ({
      name,
      partitions: partitions.map(({ partitionIndex, timestamp }: AnyMessage) => ({
        partitionIndex,
        errorCode: 0,
        offset: timestamp === -2 ? 0 : 10,
      })),
    })),
  }));
  broker.on('OffsetForLeaderEpoch', ({ topics }) => ({
    topics: topics.map(({ topic, partitions }: AnyMessage) => ({
      topic,
      partitions: partitions.map(({ partition }: AnyMessage) => ({
        partition,
        errorCode: 0,
        leaderEpoch: 0,
        endOffset: 10,
      })),
    })),
  }));
  broker.on('Fetch', ({ topics }) => {
    const requested = topics.flatMap(({ partitions }: AnyMessage) => partitions);
    const response = {
      sessionId: 0,
      responses: topics.map(({ topic, topicId, partitions }: AnyMessage) => ({
        topic,
        topicId,
        partitions: partitions.map(({ partition, fetchOffset }: AnyMessage) => ({
          partitionIndex: partition,
          errorCode: 0,
          highWatermark: 10,
          lastStableOffset: 10,
          abortedTransactions: null,
          records: fetchOffset < 10 ? buildNumberedBatch(0, 10) : Buffer.alloc(0),
        })),
      })),
    };
    const hasData = requested.some(({ fetchOffset }: AnyMessage) => fetchOffset < 10);
    return hasData ? response : new Promise((resolve) => void clock.schedule(500, () => resolve(response)));
  });
  return { committed };
}

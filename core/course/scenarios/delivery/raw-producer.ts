import { requireNonNull } from '#core/base/assert.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { errorName } from '#core/protocol/errors.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';

const TIMEOUT_MS = 10_000;
const INIT_VERSION = 5;
/** The last Produce version that identifies topics by name. */
const PRODUCE_VERSION = 12;

/** A minimal producer that sends arbitrary sequence numbers, to exercise the broker's sequence validation. */
export interface RawProducer {
  readonly clientId: string;
  readonly producerId: number;
  /** Sends one batch to partition 0, with one record per key. Returns the base offset, such as `offset=0`, or the error's name. */
  produce(baseSequence: number, keys: readonly string[]): Promise<string>;
}

/** Obtains a new producer ID and returns a producer for one topic. */
export async function startRawProducer(
  context: ScenarioContext,
  topic: string,
  clientId = 'raw-producer',
): Promise<RawProducer> {
  const init = { transactionalId: null, transactionTimeoutMs: TIMEOUT_MS };
  const { producerId, producerEpoch } = await context.sendRequest(InitProducerId, INIT_VERSION, init, {
    clientId,
  });
  const produce: RawProducer['produce'] = async (baseSequence, keys) => {
    const timestamp = context.lab.clock.nowMs();
    const records = buildBatch({
      records: keys.map((key) => ({ timestamp, key: Buffer.from(key), value: Buffer.from(key) })),
      producerState: { producerId, producerEpoch, baseSequence, isTransactional: false },
    });
    const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
    const body = { transactionalId: null, acks: -1, timeoutMs: TIMEOUT_MS, topicData };
    const { responses } = await context.sendRequest(Produce, PRODUCE_VERSION, body, { clientId });
    const response = requireNonNull(responses[0]?.partitionResponses[0], 'a response for partition 0');
    return response.errorCode === 0 ? `offset=${response.baseOffset}` : errorName(response.errorCode);
  };
  return { clientId, producerId, produce };
}

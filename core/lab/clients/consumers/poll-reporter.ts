import { previewEnds } from '#core/base/preview.ts';
import type { ConsumerRecord } from '#core/client/consumer/consumer.ts';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { MemberStatus } from '#core/events/client-fields.ts';
import type { ProducerReport } from '../producers/producer-messages.ts';

/** Reports the polls of a process that returned records or changed its consumer's status. */
export class PollReporter {
  readonly #consumer: KafkaConsumer;
  readonly #send: (report: ProducerReport) => void;
  #statusKey = '';

  constructor(consumer: KafkaConsumer, send: (report: ProducerReport) => void) {
    this.#consumer = consumer;
    this.#send = send;
  }

  report(records: readonly ConsumerRecord[], state: Omit<MemberStatus, 'assignment'>): void {
    const consumer = this.#consumer;
    const positions = new Map(consumer.consumedOffsets().map(({ partition, offset }) => [partition, offset]));
    const status: MemberStatus = {
      ...state,
      assignment: consumer
        .assignment()
        .map(({ partition }) => ({ partition, position: positions.get(partition) ?? null })),
    };
    const statusKey = JSON.stringify(status);
    if (records.length === 0 && statusKey === this.#statusKey) return;
    this.#statusKey = statusKey;
    this.#send({
      kind: 'polled',
      status,
      records: records.map(({ partition, offset, key, value }) => ({
        partition,
        offset,
        key: previewEnds(key),
        value: previewEnds(value),
      })),
    });
  }
}

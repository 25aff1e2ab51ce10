/** Runs a script from `transaction-scripts.ts` with this project's producer. */
import { sleep } from '#core/base/clock.ts';
import type { ClientPlatform } from '#core/client/client-platform.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';

export interface ScriptOptions {
  readonly platform: ClientPlatform;
  readonly bootstrap: string;
  readonly topic: string;
  readonly name: string;
  readonly calls: string;
  /** Appended to the transactional ID to make it unique. */
  readonly idSuffix?: string;
  /** Waits for a call to complete, advancing the clock if it is simulated. */
  readonly settle?: <T>(promise: Promise<T>) => Promise<T>;
}

/** Runs a script and returns one `PRODUCER CALL OUTCOME` line per call. */
export async function playScript(options: ScriptOptions): Promise<readonly string[]> {
  const { settle = (promise) => promise } = options;
  const producers = new Map<string, KafkaProducer>();
  const outcomes: string[] = [];
  for (const call of options.calls.split(',')) {
    if (call.startsWith('wait')) {
      await settle(sleep(options.platform.clock, Number(call.slice(4))));
      continue;
    }
    const [label = '', operation = ''] = call.split('.');
    const producer = producers.get(label) ?? createProducer(options, label);
    producers.set(label, producer);
    let outcome = 'ok';
    try {
      await settle(run(producer, operation, options.topic));
    } catch (error) {
      outcome = (error as { exception?: string }).exception ?? String(error);
    }
    outcomes.push(`${label} ${operation} ${outcome}`);
  }
  for (const producer of producers.values()) await settle(producer.close(0));
  return outcomes;
}

function createProducer(
  { platform, bootstrap, name, idSuffix = '' }: ScriptOptions,
  label: string,
): KafkaProducer {
  return new KafkaProducer({
    platform,
    config: {
      'bootstrap.servers': bootstrap,
      'client.id': `${name}/${label}`,
      'transactional.id': `${name}${idSuffix}`,
      'linger.ms': '0',
      'transaction.timeout.ms': name.startsWith('timeout') ? '1500' : '60000',
    },
  });
}

async function run(producer: KafkaProducer, operation: string, topic: string): Promise<void> {
  switch (operation) {
    case 'init':
      return producer.initTransactions();
    case 'begin':
      return producer.beginTransaction();
    case 'commit':
      return producer.commitTransaction();
    case 'abort':
      return producer.abortTransaction();
    case 'offsets':
      return producer.sendOffsetsToTransaction([{ topic, partition: 0, offset: 5 }], {
        groupId: 'g',
        generationId: -1,
        memberId: '',
        groupInstanceId: null,
      });
    default:
      await producer.send({ topic, partition: Number(operation.slice(4)), value: 'v' });
  }
}

import { Broker } from '#core/broker/broker.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { createTestDirectory, removeRecursively } from '../system/files.ts';

/** Starts a broker on a free port. Stopping it deletes its data directory. */
export async function startTemporaryBroker(config: { readonly [key: string]: string } = {}) {
  const platform = createNodePlatform();
  const bus = new EventBus(platform.clock);
  const directory = createTestDirectory({ prefersMemory: true });
  const broker = await Broker.start({ platform, bus, config, directory, port: 0 });
  const bootstrap = `127.0.0.1:${broker.port}`;
  return {
    platform,
    bus,
    broker,
    bootstrap,
    producer: (extra: { readonly [key: string]: string } = {}) =>
      new KafkaProducer({ platform, config: { 'bootstrap.servers': bootstrap, ...extra } }),
    async stop() {
      await broker.stop();
      removeRecursively(directory);
    },
  };
}

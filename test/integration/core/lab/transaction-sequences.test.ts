/**
 * Compares the requests and responses between Fencepost's producer and broker with those between kafka-clients 4.3.1
 * and Kafka 4.3.1, under both transaction protocols. Recorded by test/compat/record-transaction-sequences.ts.
 * ApiVersions, Metadata and retry counts depend on timing and are ignored.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Network, NetworkSocket } from '#core/base/network.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { ReplayHarness } from '../../../support/broker/replay-harness.ts';
import { playScript } from '../../../support/client/script-player.ts';
import type { TransactionSequence } from '../../../support/client/transaction-scripts.ts';
import { TIMEOUT_CHECK_MS, TRANSACTION_SCRIPTS } from '../../../support/client/transaction-scripts.ts';
import { ExchangeTap } from '../../../support/protocol/exchange-tap.ts';

const RECORDED: { readonly [version: string]: { readonly [script: string]: TransactionSequence } } =
  JSON.parse(
    readFileSync(
      new URL('../../../fixtures/producer-parity/transaction-sequences.json', import.meta.url),
      'utf8',
    ),
  );

/** Returns a network that copies the traffic of every connection to `tap`. */
function createTappedNetwork(harness: ReplayHarness, tap: ExchangeTap): Network {
  return {
    listen: () => harness.listen(),
    async connect(host, port) {
      const wire = await harness.connect(host, port);
      const connection = tap.connection();
      const write = wire.write.bind(wire);
      const onBytes = wire.onBytes.bind(wire);
      const overrides: Partial<NetworkSocket> = {
        write(chunks) {
          for (const chunk of chunks) connection.sent(chunk);
          return write(chunks);
        },
        onBytes(listener) {
          onBytes((chunk) => {
            connection.received(chunk);
            listener(chunk);
          });
        },
      };
      return Object.assign(wire, overrides);
    },
  };
}

describe.each([1, 2] as const)('transaction version %i', (transactionVersion) => {
  test.each(Object.entries(TRANSACTION_SCRIPTS))(
    '%s: matches the requests and responses recorded from the Java client',
    async (name, calls) => {
      const harness = await ReplayHarness.start({
        transactionVersion,
        topics: ['t'],
        partitions: 2,
        config: { 'transaction.abort.timed.out.transaction.cleanup.interval.ms': `${TIMEOUT_CHECK_MS}` },
      });
      const tap = new ExchangeTap();
      const outcomes = await playScript({
        platform: {
          clock: harness.clock,
          network: createTappedNetwork(harness, tap),
          random: new SeededRandom(3),
        },
        bootstrap: `127.0.0.1:${harness.broker.port}`,
        topic: 't',
        name,
        calls,
        settle: (promise) => harness.settle(promise),
      });
      const ids = tap.clientIds.toSorted();
      const requests = Object.fromEntries(ids.map((id) => [id.slice(name.length + 1), tap.getLines(id)]));
      expect({ requests, outcomes }).toEqual(RECORDED[`tv${transactionVersion}`]?.[name]);
    },
  );
});

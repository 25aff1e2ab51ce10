import { vi } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import { startLab } from '#core/host/start-lab.ts';
import { LabClient } from '#core/lab-api/client.ts';
import type {
  BrokerCount,
  ProcessView,
  ProducerSettings,
  TransactionVersion,
} from '#core/lab-api/views/lab-views.ts';
import { createTransportPair } from './transport-pair.ts';

/** Starts a lab with real processes in a temporary directory and connects a `LabClient` to it. */
export async function startLabWithClient(
  transactionVersion: TransactionVersion = 2,
  brokerCount: BrokerCount = 1,
): Promise<{ readonly running: RunningLab; readonly client: LabClient }> {
  const running = await startLab({ port: 0, transactionVersion, brokerCount });
  const [windowEnd, labEnd] = createTransportPair();
  running.serveWindow(labEnd);
  return { running, client: new LabClient(windowEnd) };
}

/** Returns the settings of a transactional producer that writes to `orders`. */
export function createProducerSettings(overrides: Partial<ProducerSettings> = {}): ProducerSettings {
  return {
    name: 'service',
    transactionalId: 'service-1',
    topic: 'orders',
    recordsPerTransaction: 2,
    transactionsPerSecond: 0,
    transactionTimeoutMs: 60_000,
    config: {},
    ...overrides,
  };
}

/** Waits until a process satisfies `isWanted`, and returns its view. */
export async function waitForProcess(
  client: LabClient,
  id: string,
  isWanted: (view: ProcessView) => boolean,
): Promise<ProcessView> {
  return vi.waitFor(
    async () => {
      const view = (await client.call('producers.list', {})).value.find((process) => process.id === id);
      if (view === undefined || !isWanted(view))
        throw new Error(`Process ${id} is still ${JSON.stringify(view)}`);
      return view;
    },
    { timeout: 60_000, interval: 10 },
  );
}

/** The actions on one of three brokers. At most one is unavailable at a time, so every acknowledged record must survive. */
import { expect, type Locator } from '@playwright/test';
import type { ModelAction, ModelContext } from './context.ts';

const NODE_IDS = [1, 2, 3];
/** Longer than `broker.session.timeout.ms`, after which a paused broker leaves the ISR. */
const FENCING = { timeout: 60_000 };

/** Returns the actions that kill, start and pause a single broker. */
export function listBrokerActions(context: ModelContext): ModelAction[] {
  const { ledger } = context;
  // A held request is dropped only if its own broker dies, which the ledger cannot predict.
  if (ledger.brokerCount === 1 || ledger.held !== undefined) return [];
  return NODE_IDS.flatMap((nodeId) => {
    const create = (name: string, weight: number | false, run: (broker: Locator) => Promise<void>) => ({
      name: `broker ${nodeId}: ${name}`,
      weight,
      run: () => operateBroker(context, nodeId, run),
    });
    const press = (broker: Locator, name: string) =>
      broker.getByRole('button', { name, exact: true }).click();
    const isHealthy = ledger.killedBroker === undefined;
    return [
      create('Kill', isHealthy && 3, async (broker) => {
        await press(broker, 'Kill');
        ledger.killedBroker = nodeId;
      }),
      create('Start', ledger.killedBroker === nodeId && 6, async (broker) => {
        await press(broker, 'Start');
        ledger.killedBroker = undefined;
      }),
      ...[false, true].map((isFenced) =>
        create(isFenced ? 'Pause until fenced' : 'Pause briefly', isHealthy && 1, async (broker) => {
          await press(broker, 'Pause');
          if (isFenced) await expect(broker).toContainText('not in ISR', FENCING);
          await press(broker, 'Resume');
        }),
      ),
    ];
  });
}

/** Runs an action on a broker's row in the Replicas tab, and waits until the title bar and the ISR reflect it. */
async function operateBroker(
  { ui, client, ledger }: ModelContext,
  nodeId: number,
  run: (broker: Locator) => Promise<void>,
): Promise<void> {
  await client.disconnect();
  await ui.page.getByRole('tab', { name: 'Replicas' }).click();
  const broker = ui.broker(nodeId);
  await run(broker);
  const isKilled = ledger.killedBroker !== undefined;
  await expect(ui.button(`${isKilled ? 2 : 3} of 3 brokers running`)).toBeVisible();
  await expect(broker.getByText(isKilled ? 'not in ISR' : 'in ISR', { exact: true })).toBeVisible();
  await ui.page.getByRole('tab', { name: 'System' }).click();
}

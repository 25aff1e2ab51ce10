/** A sandbox with a shop's producer, as the original of an experiment that is run again. */

import type { RerunView } from '#core/lab-api/experiment/experiment-contract.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import type { BrokerCount, ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { DEFAULT_SETTINGS } from '../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { setList } from './set-list.ts';
import { SimLab } from './sim-lab.ts';
import { StepLab } from './step-lab.ts';

export const [A, B] = [{ process: 'A' }, { process: 'B' }];
export const NOTE = 'Leave the parcel with the neighbour if nobody opens the door. '.repeat(2);
export const ORDERS = Array.from({ length: 20 }, (_, index) => ({
  key: `ORD-${1001 + index}`,
  value: JSON.stringify({ note: NOTE, order: 1001 + index, footer: NOTE }),
  headers: [],
}));

/** Starts a lab in which producer A has the orders. */
export async function startShop(
  settings: Partial<ProducerSettings> = {},
  brokers: BrokerCount = 1,
  seed = 1,
): Promise<StepLab> {
  const lab = new StepLab(await SimLab.start(brokers, { seed }));
  await lab.press('producers.start', {
    ...DEFAULT_SETTINGS,
    topic: 'shop.orders',
    transactionalId: 'order-svc',
    ...settings,
  });
  await lab.think(2_000);
  await giveOrders(lab, ORDERS);
  return lab;
}

export function giveOrders(
  { sim, calls }: StepLab,
  orders: readonly ListRecord[],
  position = 0,
): Promise<void> {
  return sim.settle(
    setList(async (name, input) => calls[name](input as never) as never, 'A', orders, { position }),
  );
}

export const readSteps = ({ sim }: StepLab) => sim.lab.recorder.read().steps;
export const findFirst = ({ played }: Pick<RerunView, 'played'>) =>
  played.find(({ status }) => status !== 'same');

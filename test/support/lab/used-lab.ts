import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import type { Usage } from './lab-user.ts';
import { ReplayLab } from './replay-lab.ts';

/** Starts a lab on simulated time in the state that `LabUser.use` leaves. Tests of exports and of the demo start from it. */
export async function startUsedLab(usage: Usage = {}, brokerCount: BrokerCount = 1): Promise<ReplayLab> {
  const driver = await ReplayLab.start(brokerCount);
  await driver.user.use(usage);
  return driver;
}

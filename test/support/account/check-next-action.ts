import { expect } from 'vitest';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import { chooseNextAction } from '../../../renderer/features/sandbox/next/next-action.ts';

/** Checks, with each card selected in turn, that the dark button is one that the lab accepts now, and that the ring does the same. */
export async function checkNextAction(calls: LabHandlers): Promise<void> {
  const { waiting = [] } = (await calls['diagrams.system']({}))?.protocol ?? {};
  const { held } = (await calls['faults.list']({})).value;
  const isDown = (await calls['lab.describe'](null)).broker.state !== 'running';
  for (const process of (await calls['producers.list']({})).value) {
    const next = chooseNextAction({ progress: null, waiting, isDown, hasClients: true, process });
    if (held[0]) {
      const { frame, phase } = held[0];
      expect(next).toMatchObject({
        primary: 'deliverNext',
        ring: `deliver-${frame}-${phase}`,
        action: { name: 'deliver', message: { frame, phase } },
      });
    } else {
      const commands = process.availableCommands.map((command) => `${command}-${process.id}`);
      expect(isDown ? ['startBrokers'] : [undefined, ...commands]).toContain(next.primary);
      expect(next.ring ?? next.action).toBeUndefined();
    }
  }
}

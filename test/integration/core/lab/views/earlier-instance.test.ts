/** The lab states that the coordinator rejects a killed producer's epoch once it has a successor. */
import { expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sendRawRequest } from '#core/lab/runs/scenarios/raw-request.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { SequenceLab } from '../../../../support/lab/sequence-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';

const ENDINGS = ['open', 'committed', 'timed out'] as const;

it.each(([1, 2] as const).flatMap((version) => ENDINGS.map((ending) => [version, ending] as const)))(
  'under TV%i, shows the fenced epoch of a producer whose transaction was %s, until its successor writes',
  async (version, ending) => {
    const lab = await SequenceLab.start(version);
    const { sim, calls } = lab;
    const user = new StepLab(sim);
    const readCard = async () => requireNonNull((await calls['diagrams.system']({}))?.clients[0], 'a card');
    const producer = await lab.startProducer({ transactionalId: 'shop' });
    await user.send(0, 'A');
    await user.think(1);
    if (ending === 'committed') await lab.run(producer, 'commit');
    await user.press('producers.kill', { process: 'A' });
    if (ending === 'timed out') await user.think(80);
    const { producerId, epoch } = requireNonNull((await readCard()).heldEpoch, 'an epoch');
    expect((await readCard()).earlier).toBeUndefined();
    await user.press('producers.restart', { process: 'A' });
    await sim.waitFor(async () => expect((await readCard()).heldEpoch?.standing).toBe('current'));
    expect((await readCard()).earlier).toMatchObject({
      status: 'killed',
      heldEpoch: { epoch, standing: 'replaced' },
    });
    for (const committed of [true, false]) {
      const body = { transactionalId: 'shop', producerId, producerEpoch: epoch, committed };
      const request = {
        api: EndTxn,
        version: version === 2 ? 5 : 3,
        body,
        port: sim.lab.cluster.port,
        clientId: 'late',
      };
      expect((await sim.settle(sendRawRequest(sim.lab.platform, request))).errorCode).toBe(
        ERRORS.PRODUCER_FENCED.code,
      );
    }
    await user.send(0, 'A');
    await sim.waitFor(async () => expect((await readCard()).earlier).toBeUndefined());
  },
);

import { expect, it } from 'vitest';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { requireCapability } from '#core/lab/cluster/cluster.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import { SequenceLab } from '../../../../../support/lab/sequence-lab.ts';

const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1);
const FAULTS = [
  null,
  { kind: 'loseRequest' },
  { kind: 'loseResponse' },
  { kind: 'disconnect', phase: 'response' },
  { kind: 'delay', delayMs: 50 },
  { kind: 'error', error: 'NOT_ENOUGH_REPLICAS' },
  { kind: 'error', error: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND', phase: 'response' },
] as const;

/** Sends unique values under random settings and faults. */
async function runWorkload(seed: number) {
  const random = new SeededRandom(seed);
  const pick = <T>(options: readonly T[]) => options[random.nextInt(options.length)] as T;
  const lab = await SequenceLab.start(pick([1, 2] as const), pick([1, 2, 3]));
  const mode = pick(['plain', 'idempotent', 'transactional']);
  const transactionalId = mode === 'transactional' ? 'pay' : null;
  const config = {
    'enable.idempotence': String(mode !== 'plain'),
    'compression.type': pick(['none', 'lz4', 'snappy']),
    'batch.size': pick(['80', '16384']),
    'linger.ms': pick(['0', '20']),
    'max.in.flight.requests.per.connection': pick(['1', '5']),
  };
  const producer = await lab.startProducer({ transactionalId, config });
  for (let round = 0; round < 4; round++) {
    if (transactionalId !== null) await lab.run(producer, 'begin');
    const fault = pick(FAULTS);
    if (fault !== null) await lab.addFault('Produce', fault);
    await lab.send(producer, ...Array.from({ length: pick([1, 2, 4]) }, (_, i) => `${round}.${i}`));
    if (transactionalId !== null) await lab.run(producer, pick(['commit', 'abort'] as const));
  }
  const view = await lab.view(producer, { expanded: [{ fromSeq: 0, toSeq: Number.MAX_SAFE_INTEGER }] });
  return { view, files: requireCapability(lab.sim.lab.cluster, 'files') };
}

it.each(SEEDS)(
  'draws the offsets, epochs, sequences and duplicates that are on disk (seed %i)',
  async (seed) => {
    const { view, files } = await runWorkload(seed);
    expect(view.logs.length).toBeGreaterThan(0);
    for (const log of view.logs) {
      const values = new Map<number, string>();
      const stored = files.readBatches(log, 0).map((batch) => {
        const { baseOffset, lastOffset, producerId, producerEpoch, lastSequence } = batch;
        if (batch.isControl) return { kind: 'marker', offset: baseOffset, producerEpoch };
        const texts = [...readRecords(batch)].map(({ value }) => String(value));
        const duplicate = [...values.values()].some((value) => texts.includes(value)) ? 'certain' : null;
        for (const [index, text] of texts.entries()) values.set(baseOffset + index, text);
        const producers = batch.hasProducerId ? [{ producerId, producerEpoch, lastSequence }] : [];
        return { kind: 'appended', baseOffset, lastOffset, producers, duplicate };
      });
      const drawn = view.items.filter(
        (item) => (item.kind === 'appended' || item.kind === 'marker') && item.partition === log.partition,
      );
      expect(drawn).toMatchObject(stored);
      expect(log.cells.map(({ record }) => record?.value)).toEqual(
        log.cells.map(({ offset }) => values.get(offset)),
      );
    }
  },
);

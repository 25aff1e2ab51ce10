/** Injects each fault at each stop of a transaction, and compares every later stop with a model, live and rewound. */
import { describe, expect, it } from 'vitest';
import { checkNextAction } from '../../../../support/account/check-next-action.ts';
import { type Flow, type StepAction, StepModel } from '../../../../support/account/step-model.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { sample } from '../../../../support/sample.ts';

type Move = readonly [action: StepAction, index: number];

const A = { process: 'A' };
const FAULTS: readonly (readonly StepAction[])[] = [
  ['kill'],
  ['second'],
  ['kill', 'second'],
  ['crash'],
  ['lose'],
  ['timeOut'],
];

/** Returns the moves of a run, or undefined if it has no such stop. After the fault, the oldest or the newest message goes first. */
function plan(model: StepModel, flow: Flow, stop: number, fault: readonly StepAction[], order: 0 | -1) {
  const moves: Move[] = [];
  const play = (...move: Move) => {
    model.apply(...move);
    moves.push(move);
  };
  const advance = (position: number) => {
    // A second processor would join the group, whose rebalance follows timers.
    const index = model
      .listWaiting()
      .flatMap((name, i) => (flow === 'processor' && name === 'B InitProducerId response' ? [] : i))
      .at(position);
    if (index !== undefined) play('deliver', index);
    if (model.canEnd) play('end', 0);
    return index !== undefined;
  };
  for (let count = 0; count < stop; count++) advance(0);
  const [name] = model.listWaiting();
  if (name === undefined || (fault[0] === 'timeOut' && !name.startsWith('A'))) return undefined;
  for (const action of fault) play(action, 0);
  while (advance(order));
  return { title: `${fault.join(' and ')} at ${name}, ${order === 0 ? 'oldest' : 'newest'} first`, moves };
}

async function start(version: 1 | 2, flow: Flow): Promise<StepLab> {
  if (flow !== 'processor') {
    const lab = await StepLab.start({ version, partitions: 1 });
    await lab.send();
    return lab;
  }
  const lab = new StepLab(await SimLab.start());
  const { sim } = lab;
  await lab.press('lab.setTransactionVersion', { transactionVersion: version });
  for (const topic of ['orders', 'payments']) await sim.settle(sim.lab.createTopic(topic, 1));
  const input = {
    topic: 'orders',
    groupId: 'shop',
    isolation: 'read_committed',
    commitMode: 'manual',
  } as const;
  await lab.press('consumers.start', { ...input, output: { topic: 'payments', transactionalId: 'shop' } });
  await lab.press('faults.startStepping', A);
  await sim.settle(sim.lab.writeSeedRecords('orders', [{ partition: 0, key: 'k', value: 'p-1' }]));
  return lab;
}

async function readStop(lab: StepLab, at?: number) {
  const { records, waiting } = await lab.readProtocol(at);
  const names = (await lab.listWaiting(at)).map((name, index) =>
    waiting[index]?.isAbandoned ? `${name} (abandoned)` : name,
  );
  const { state, epoch } = records.at(-1) ?? {};
  return {
    names,
    picture: { waiting: names.toSorted(), state, epoch, log: (await lab.readLogs(at)).logs[0] },
  };
}

async function check(version: 1 | 2, flow: Flow, moves: readonly Move[]): Promise<void> {
  const model = new StepModel(version, flow);
  const lab = await start(version, flow);
  const predict = () => ({
    waiting: model.listWaiting().sort(),
    state: model.state,
    epoch: model.epoch,
    log: model.log.join(', '),
  });
  const listMoments = async () =>
    (await lab.calls['story.moments']({ sinceSeq: 0 })).value.filter(({ name }) => name !== 'rebalance');
  const reach = () => lab.sim.waitFor(async () => expect((await readStop(lab)).picture).toEqual(predict()));
  const stops = [];
  await reach();
  for (const [action, index] of moves) {
    const count = (await listMoments()).length;
    if (action === 'end') await lab.press(flow === 'abort' ? 'producers.abort' : 'producers.commit', A);
    else if (action === 'kill') await lab.press('producers.kill', A);
    else if (action === 'second') await lab.press('producers.startSecondInstance', A);
    else if (action === 'crash') await lab.crash();
    else await lab.act(action, (await readStop(lab)).names.indexOf(model.listWaiting()[index] ?? ''));
    model.apply(action, index);
    await reach();
    await checkNextAction(lab.calls);
    const moments = (await listMoments()).slice(count);
    const headlines = await Promise.all(moments.map(async ({ seq }) => (await lab.read(seq)).headline));
    // No button decides which of two clients retries first.
    expect(headlines.toSorted()).toEqual(model.headlines.toSorted());
    expect((await lab.read()).headline).toBe(headlines.at(-1));
    stops.push({ index: count + moments.length - 1, picture: predict(), headline: headlines.at(-1) });
  }
  const moments = await listMoments();
  for (const { index, picture, headline } of stops) {
    const at = moments[index]?.seq;
    expect([(await lab.read(at)).headline, (await readStop(lab, at)).picture]).toEqual([headline, picture]);
  }
}

for (const version of [1, 2] as const)
  describe.each(['commit', 'abort', 'processor'] as const)(
    `the stops of a TV${version} transaction: %s`,
    (flow) => {
      const runs = new Map<string, NonNullable<ReturnType<typeof plan>>>();
      for (let stop = 0; plan(new StepModel(version, flow), flow, stop, [], 0); stop++)
        for (const [fault, order] of FAULTS.flatMap((each) => [[each, 0] as const, [each, -1] as const])) {
          const run = plan(new StepModel(version, flow), flow, stop, fault, order);
          if (run !== undefined && !runs.has(run.moves.join())) runs.set(run.moves.join(), run);
        }
      for (const { title, moves } of sample([...runs.values()], { long: 6 }))
        it(title, () => check(version, flow, moves));
    },
  );

/** Judges simulated runs from their logs, their producers' promises and their consumers' polls, without the product's result. */
import { expect, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { RecordReporter } from '#core/lab/clients/producers/record-reporter.ts';
import { Lab } from '#core/lab/lab.ts';
import type { SimClock } from '#core/sim/sim-clock.ts';
import { advanceUntilSettled } from '../fakes/simulated-time.ts';

/** A violated guarantee for one record. `name` is its topic and key. Only `storedTwice` tells the updates of one key apart. */
export interface Harm {
  readonly kind: 'lost' | 'storedTwice' | 'receivedTwice' | 'abortedReceived' | 'outOfOrder';
  readonly name: string;
}

interface Watched {
  readonly lab: Lab;
  readonly sends: { readonly producer: object; readonly name: string; isAcknowledged: boolean }[];
  /** `place` is a topic, a partition and an offset. */
  readonly polls: {
    readonly groupId: string | undefined;
    readonly isProcessor: boolean;
    readonly place: string;
  }[];
}

/** Returns the result of `simulate`, and the harms in each lab that it has started. */
export async function judgeRuns<T>(simulate: () => Promise<T>) {
  const runs: Watched[] = [];
  const start = Lab.start.bind(Lab);
  const { send } = RecordReporter.prototype;
  const spies = [
    vi.spyOn(Lab, 'start').mockImplementation(async (options) => {
      const lab = await start(options);
      runs.push({ lab, sends: [], polls: watchPolls(lab) });
      return lab;
    }),
    vi.spyOn(RecordReporter.prototype, 'send').mockImplementation(function (this: RecordReporter, ...args) {
      const [producer, { topic, key }] = args;
      const sent = { producer, name: `${topic} ${key}`, isAcknowledged: false };
      requireNonNull(runs.at(-1), 'a run').sends.push(sent);
      const sending = send.apply(this, args);
      void Promise.allSettled([sending]).then(
        ([{ status }]) => (sent.isAcknowledged = status === 'fulfilled'),
      );
      return sending;
    }),
  ];
  const result = await simulate().finally(() => {
    for (const spy of spies) spy.mockRestore();
  });
  const harms: (readonly Harm[])[] = [];
  for (const run of runs) harms.push(await listHarms(run));
  return { result, harms };
}

function watchPolls({ bus, processes }: Lab): Watched['polls'] {
  const polls: Watched['polls'] = [];
  bus.subscribe(({ type, data }) => {
    if (type !== 'process.polled') return;
    const { groupId, role } = processes.get(data.process).settings.consumer ?? {};
    for (const { partition, fromOffset, toOffset } of data.runs ?? [])
      for (let offset = fromOffset; offset < toOffset; offset++)
        polls.push({
          groupId,
          isProcessor: role === 'processor',
          place: `${data.topic} ${partition} ${offset}`,
        });
  });
  return polls;
}

async function readCopies(lab: Lab) {
  const reading = Promise.resolve(createLabHandlers(lab)['lanes.list']({ topics: [], recordsMax: 5000 }));
  const { value: lanes } = await advanceUntilSettled(lab.clock as SimClock, reading, 1);
  return lanes.flatMap(({ topic, partition, batches }) =>
    batches.flatMap(({ records, marker, verdict }) =>
      (marker ? [] : records).map(({ key, value, offset }) => ({
        ...{ name: `${topic} ${key}`, value, place: `${topic} ${partition} ${offset}`, partition, offset },
        isAborted: verdict === 'aborted',
        isDeliverable: verdict === 'plain' || verdict === 'committed',
      })),
    ),
  );
}

/** Returns the names in the logs once the messages that are still held have arrived, and those that queue behind them. */
async function deliverHeld(lab: Lab): Promise<readonly string[]> {
  await createLabHandlers(lab)['faults.stopStepping'](null);
  await (lab.clock as SimClock).advance(1_000);
  return (await readCopies(lab)).map(({ name }) => name);
}

async function listHarms({ lab, sends, polls }: Watched): Promise<readonly Harm[]> {
  const acknowledged = sends.filter(({ isAcknowledged }) => isAcknowledged);
  const copies = await readCopies(lab);
  const deliverable = copies.filter(({ isDeliverable }) => isDeliverable);
  const received = polls.flatMap(({ place, ...reader }) => {
    const copy = copies.find((each) => each.place === place);
    return copy ? { ...copy, ...reader } : expect.unreachable(`No log has ${place}`);
  });
  const listRepeats = (all: readonly { name: string; groupId?: string | undefined }[]) =>
    all.filter(
      ({ name, groupId }, index) =>
        all.findIndex((each) => each.name === name && each.groupId === groupId) < index,
    );
  // The copy of a record that two instances sent does not tell whose it is.
  const resent = listRepeats(sends).map(({ name }) => name);
  const stored = sends.flatMap(({ producer, name }) => {
    const copy = deliverable.find((each) => each.name === name);
    return copy && !resent.includes(name) ? { ...copy, producer, topic: name.split(' ')[0] } : [];
  });
  const isUpdated = ({ name }: { name: string }) =>
    [
      ...Map.groupBy(
        sends.filter((each) => each.name === name),
        ({ producer }) => producer,
      ).values(),
    ].some(({ length }) => length > 1);
  const arrived = [...copies.map(({ name }) => name), ...(await deliverHeld(lab))];
  const found = {
    lost: acknowledged.filter(({ name }) => !arrived.includes(name)),
    storedTwice: listRepeats(
      deliverable.map((copy) => (isUpdated(copy) ? { name: `${copy.name} ${copy.value}` } : copy)),
    ),
    receivedTwice: listRepeats(received.filter(({ isProcessor }) => !isProcessor)),
    abortedReceived: received.filter(({ isAborted }) => isAborted),
    outOfOrder: stored.filter(({ producer, topic, partition, offset }, index) =>
      stored
        .slice(index + 1)
        .some(
          (later) =>
            later.producer === producer &&
            later.topic === topic &&
            later.partition === partition &&
            later.offset < offset,
        ),
    ),
  };
  return Object.entries(found).flatMap(([kind, records]) =>
    records.map(({ name }) => ({ kind: kind as Harm['kind'], name })),
  );
}

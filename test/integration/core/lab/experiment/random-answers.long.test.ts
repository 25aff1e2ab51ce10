/** The answers about random, hasty experiments. `RERUN_SEEDS=1-200` runs more seeds, and prints how many controls repeat. */
import { afterAll, expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { CallName, InputOf } from '#core/lab-api/contract.ts';
import type { SettingChange } from '#core/lab-api/experiment/experiment.ts';
import { listClients } from '#core/lab-api/experiment/experiment-clients.ts';
import type { WhatIf } from '#core/lab-api/experiment/what-if.ts';
import { RECIPES } from '../../../../../renderer/features/sandbox/recipes/recipes.ts';
import { listQuestions, readKills } from '../../../../support/lab/ask-what-if.ts';
import { ask, formatPlayed, pressAtRandom } from '../../../../support/lab/experiment-user.ts';
import { type Harm, judgeRuns } from '../../../../support/lab/log-judge.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { RecipeUser } from '../../../../support/recipes/recipe-user.ts';
import { sample } from '../../../../support/sample.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['RERUN_SEEDS'] ?? '1-40').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
/** Some end just before or after a timer of the clients. */
const PAUSES_MS = [200, 500, 2_000, 40, 1_007, 990, 3_004, 6_000];
/** How a text says that a record is harmed, or no longer is. */
const CLAIMS: Record<Harm['kind'], RegExp> = {
  lost: / lost/,
  storedTwice: /stored (twice|\d+ times|more than once)/,
  receivedTwice: /receives [^.]* (twice|\d+ times|more than once)/,
  abortedReceived: /receives (the|\d+) aborted/,
  outOfOrder: / order\b/,
};
const READER = { groupId: 'audit', isolation: 'read_committed', commitMode: 'manual', output: null } as const;
const tally = new Map<string, number>();
const count = (name: string) => tally.set(name, (tally.get(name) ?? 0) + 1);

afterAll(() => {
  if (process.env['RERUN_SEEDS']) process.stdout.write(`${[...tally].sort().join('\n')}\n`);
});

/** Every fifth experiment has three brokers, and every third has auto-sends. Between the random presses, the user looks for trouble. */
async function experiment(seed: number, random: SeededRandom): Promise<SimLab> {
  const sim = await SimLab.start(seed % 5 === 1 ? 3 : 1);
  const { lab } = sim;
  const calls = createLabHandlers(lab);
  const press = async <Name extends CallName>(name: Name, input: InputOf<Name>) => {
    void (async () => calls[name](input as never))().catch(() => undefined);
    await think();
  };
  const think = () => sim.settle(sleep(lab.clock, PAUSES_MS[random.nextInt(PAUSES_MS.length)] ?? 0));
  await pressAtRandom(lab, seed, 20, async () => {
    await think();
    const client = lab.processes.all()[random.nextInt(6)];
    if (client?.state !== 'running') return;
    const { id, clientId, settings } = client;
    const process = { process: id };
    if (settings.consumer) {
      for (const name of ['kill', 'restart'] as const) await press(`producers.${name}`, process);
    } else if (seed % 3 === 0 && random.nextInt(2) === 0) {
      await press(settings.transactionsPerSecond > 0 ? 'producers.stopAuto' : 'producers.startAuto', process);
    } else if (settings.transactionalId !== null && random.nextInt(2) === 0) {
      if (!lab.processes.all().some((each) => each.settings.consumer?.role === 'consumer'))
        await press('consumers.start', { ...READER, topic: settings.topic });
      for (const name of ['send', 'abort'] as const) await press(`producers.${name}`, process);
    } else {
      const action = { kind: random.nextInt(2) === 0 ? 'loseRequest' : 'loseResponse' } as const;
      await press('faults.add', { match: { api: 'Produce', clientId }, action });
      for (const _ of [1, 2]) await press('producers.send', process);
    }
  });
  return sim;
}

/** Returns the changes that can take a guarantee from an experiment's clients, or give them one. */
function listHarmfulChanges({ lab }: SimLab): readonly (readonly SettingChange[])[] {
  const clients = listClients(lab.recorder.read().steps);
  const change = (
    matches: (client: (typeof clients)[number]) => boolean,
    values: (letter: string) => object,
  ) =>
    clients
      .filter(matches)
      .flatMap(({ process }) =>
        Object.entries(values(process)).map(([key, value]) => ({ process, key, value })),
      );
  const isPlain = ({ settings }: (typeof clients)[number]) => !settings.consumer && !settings.transactionalId;
  const isTransactional = ({ settings }: (typeof clients)[number]) => settings.transactionalId !== null;
  const isProducer = ({ settings }: (typeof clients)[number]) => !settings.consumer;
  const unsafe = { 'transactional.id': null, 'enable.idempotence': 'false' };
  return [
    change(isProducer, () => unsafe),
    change(isProducer, () => ({ ...unsafe, acks: '0' })),
    change(isPlain, () => ({ 'enable.idempotence': 'true', acks: 'all' })),
    change(isTransactional, (letter) => ({ 'transactional.id': `own-${letter}` })),
    change(
      ({ settings }) => settings.consumer !== undefined,
      () => ({ 'isolation.level': 'read_uncommitted' }),
    ),
  ].filter(({ length }) => length > 0);
}

/** Expects the answer to a change to state the difference that the judge sees, and no other. */
async function expectTrueAnswer(sim: SimLab, changes: Parameters<typeof ask>[1], hasAutoSends: boolean) {
  const { result: answer, harms } = await judgeRuns(() => ask(sim, changes));
  if (!('slide' in answer)) return expect.unreachable(answer.text);
  const [first] = answer.slide.panels;
  // A pair that differs is played again, and a control is played again if it does not repeat.
  const isEqual = /the result is the same/.test(answer.text);
  const changedIndex = harms.length - (isEqual ? 1 : 3);
  const isRepeated = first?.title.en === 'As you ran it';
  const pair = [harms[isRepeated ? changedIndex - 1 : 0] ?? [], harms[changedIndex] ?? []] as const;
  const message = `${JSON.stringify(changes)}\n${answer.text}\n${JSON.stringify(pair)}`;
  for (const [kind, claim] of Object.entries(CLAIMS)) {
    const [before = [], after = []] = pair.map((all) =>
      all.flatMap((each) => (each.kind === kind ? each.name : [])),
    );
    const isOther = String(before.toSorted()) !== String(after.toSorted());
    const isSeen = hasAutoSends ? before.length > 0 !== after.length > 0 : isOther;
    if (isSeen) count(`differences in ${kind}`);
    if (isSeen) expect(isEqual, message).toBe(false);
    if (claim.test(answer.text))
      expect(isEqual ? after.length > 0 : isOther, `${kind}: ${message}`).toBe(true);
  }
  for (const [index, { verdict }] of answer.slide.panels.entries())
    if (verdict?.tone === 'holds') expect(pair[index], message).toEqual([]);
  count(`changes that give ${answer.verdict}`);
}

test.each(sample(SEEDS, { long: 4 }))('answers truly about the experiment of seed %i', async (seed) => {
  const random = new SeededRandom(seed);
  const sim = await experiment(seed, random);
  const settings = listClients(sim.lab.recorder.read().steps).flatMap(({ process, settings }) =>
    settings.consumer ? [] : { process, key: 'buffer.memory', value: '33554433' },
  );
  const harmless = await ask(sim, { settings });
  expect(harmless.text, formatPlayed(harmless)).toMatch(/the result is the same/);
  count(`controls that ${harmless.verdict === 'same' ? 'repeat' : 'do not repeat'}`);
  const hasAutoSends = sim.lab.recorder.read().omissions.includes('autoSend');
  const changes = listHarmfulChanges(sim);
  for (const index of [seed, seed + 1, seed + 3])
    await expectTrueAnswer(sim, { settings: changes[index % changes.length] ?? [] }, hasAutoSends);
});

/** Expects each row of a kill table to have the harm that the judge sees in the run of its last moment. */
async function expectTrueKills(lab: StepLab, question: WhatIf): Promise<void> {
  const { result, harms } = await judgeRuns(() => readKills(lab, question));
  // The first run has no kill, and each moment has two.
  const [whole = [], ...trials] = harms;
  // A processor copies a duplicate to its own topic, under the same key.
  const countTwice = (all: readonly Harm[]) =>
    new Set(all.flatMap(({ kind, name }) => (kind === 'storedTwice' ? name.split(' ')[1] : []))).size;
  for (const { choice, outcomes, title } of result.rows)
    for (const [column, { text }] of outcomes.entries()) {
      const index = 4 * choice.message + 2 * Number(choice.outcome === 'released') + column;
      const said = Number(/(\d+)( of \d+)? twice/.exec(text.en)?.[1] ?? text.en === 'Twice');
      const message = `${title.en}: ${text.en}\n${JSON.stringify([whole, trials[index]])}`;
      expect(said, message).toBe(countTwice(trials[index] ?? []) - countTwice(whole));
    }
  // Only a producer that awaits no ACK can lose what it is set to send again.
  if (!result.body.includes('acks=0'))
    expect(result.rows.map(({ outcomes }) => outcomes[1]?.text.en).join()).not.toMatch(/missing/i);
  count(`kill tables that say “${result.headline.replaceAll(/\b([A-Z]|\d+)\b/g, '_')}”`);
}

/** Expects every offered question to change something, and to get a true answer. */
async function expectTrueOffers(sim: SimLab): Promise<void> {
  const lab = new StepLab(sim);
  const { questions, experiment } = await listQuestions(lab);
  for (const { question } of questions.slice(1))
    if (question.kill) await expectTrueKills(lab, question);
    else await expectTrueAnswer(sim, question, experiment.omissions.includes('autoSend'));
}

test.each(sample(process.env['RERUN_SEEDS'] ? SEEDS : SEEDS.slice(0, 5), { long: 0 }))(
  'offers true answers about the experiment of seed %i',
  async (seed) => {
    await expectTrueOffers(await experiment(seed, new SeededRandom(seed)));
  },
  900_000,
);

test.each(sample(RECIPES, { long: 1 }))('offers true answers about the recipe $id', async (recipe) => {
  const lab = new StepLab(await SimLab.start(recipe.tab === 'replicas' ? 3 : 1));
  await (await RecipeUser.start(lab, recipe)).pressNext();
  await expectTrueOffers(lab.sim);
});

/**
 * Compares the headline, the cards and the slides with a model of the buttons.
 *
 *   ACCOUNT_DEPTH=4 ACCOUNT_SEEDS=1-500 npx vitest run views/account
 */
import { describe, it } from 'vitest';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { type Action, ButtonModel } from '../../../../support/account/button-model.ts';
import { checkAccount } from '../../../../support/account/check-account.ts';
import { sample } from '../../../../support/sample.ts';

const DEPTH = Number(process.env['ACCOUNT_DEPTH'] ?? 3);
const [FIRST_SEED = 1, LAST_SEED = FIRST_SEED] = (process.env['ACCOUNT_SEEDS'] ?? '1-20')
  .split('-')
  .map(Number);
const RANDOM_ACTIONS = 30;

function listNext(version: 1 | 2, actions: readonly Action[], hasProcessor = false): readonly Action[] {
  const model = new ButtonModel(version, hasProcessor);
  for (const action of actions) model.apply(action);
  return model.listActions();
}

/** Returns every continuation by `depth` actions. The shorter sequences are checked on the way. */
function enumerate(version: 1 | 2, actions: readonly Action[], depth: number): (readonly Action[])[] {
  if (depth === 0) return [actions];
  return listNext(version, actions).flatMap((action) => enumerate(version, [...actions, action], depth - 1));
}

describe.each([1, 2] as const)('the account of a run under TV%i', (version) => {
  const longer: readonly (readonly Action[])[] = [
    ['A send', 'A pause', 'A skip', 'A second', 'A resume', 'A send'],
    ['A send', 'A pause', 'A second', 'B send', 'B commit', 'A resume', 'A commit'],
    ['A send', 'A skip', 'A send', 'A second', 'A abort'],
    ['A send', 'A skip', 'A commit', 'A second', 'A pause', 'A resume'],
    ['A send', 'A commit', 'A second', 'A second', 'A send', 'B send'],
  ];
  for (const actions of [...sample(enumerate(version, [], DEPTH), { quick: 15, long: 30 }), ...longer])
    it(actions.join(', '), () => checkAccount(version, actions));
});

describe('the account of a random run with a processor', () => {
  const seeds = Array.from({ length: LAST_SEED - FIRST_SEED + 1 }, (_, index) => FIRST_SEED + index);
  for (const seed of sample(seeds, { quick: 1, long: 3 })) {
    const version = seed % 2 === 0 ? 2 : 1;
    const random = new SeededRandom(seed);
    const actions: Action[] = [];
    while (actions.length < RANDOM_ACTIONS) {
      // Without more writes than faults, the processor would seldom have input.
      const choices = listNext(version, actions, true).flatMap((action) =>
        Array<Action>(/send|commit|start/.test(action) ? 4 : 1).fill(action),
      );
      actions.push(choices[random.nextInt(choices.length)] as Action);
    }
    it(`seed ${seed}: ${actions.join(', ')}`, () => checkAccount(version, actions, true));
  }
});

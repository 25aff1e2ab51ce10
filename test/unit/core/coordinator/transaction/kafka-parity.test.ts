import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { TransactionScenario } from '../../../../support/coordinator/transaction-scenario-player.ts';
import { TransactionScenarioPlayer } from '../../../../support/coordinator/transaction-scenario-player.ts';

const FOLDER = new URL('../../../../fixtures/coordinator/scenarios/', import.meta.url);
const NAMES = fs.readdirSync(FOLDER).filter((name) => name.endsWith('.json'));

describe.each([1, 2] as const)('transaction coordinator with transaction.version %i', (version) => {
  test.each(NAMES)('matches Kafka 4.3.1 for %s', async (name) => {
    const scenario = JSON.parse(fs.readFileSync(new URL(name, FOLDER), 'utf8')) as TransactionScenario;
    const { expected, answered } = await new TransactionScenarioPlayer(version).play(scenario);
    expect(expected.length).toBeGreaterThan(0);
    expect(answered).toEqual(expected);
  });
});

/** Replays group scenarios and compares responses and stored records with recordings from Apache Kafka 4.3.1. */
import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listRecordTypes, normalizeDumpLines } from '../support/coordinator/group-normalization.ts';
import type { GroupScenario } from '../support/coordinator/group-scenario-player.ts';
import { GroupScenarioPlayer } from '../support/coordinator/group-scenario-player.ts';

const FOLDER = new URL('../fixtures/groups/scenarios/', import.meta.url);
const NAMES = fs.readdirSync(FOLDER).map((file) => file.replace('.json', ''));
/** Short timeouts and small limits, so that the scenarios reach them. */
const CONFIG = {
  'group.initial.rebalance.delay.ms': '0',
  'group.min.session.timeout.ms': '1000',
  'group.max.size': '4',
  'group.consumer.min.session.timeout.ms': '1000',
  'group.consumer.session.timeout.ms': '4000',
  'group.consumer.min.heartbeat.interval.ms': '500',
  'group.consumer.heartbeat.interval.ms': '1000',
  'group.consumer.max.size': '4',
};
/** Scenarios whose record contents are ordered by random IDs, so only record types are compared. */
const RANDOM_ORDER: readonly string[] = [
  'c-follower-rejoin',
  'classic-joins',
  's-no-rejoin',
  's-replace-preparing',
  'topic-change',
  'upgrade',
  'upgrade-rebalancing',
];

describe('group coordinator', () => {
  test.each(NAMES)('%s: returns the same responses and writes the same records as Kafka', async (name) => {
    const scenario = JSON.parse(fs.readFileSync(new URL(`${name}.json`, FOLDER), 'utf8')) as GroupScenario;
    const harness = await ReplayHarness.start({ config: CONFIG });
    const player = new GroupScenarioPlayer(harness);
    const { came: actual, expected } = await player.play(scenario);
    expect(actual).toEqual(expected);
    const normalise = RANDOM_ORDER.includes(name) ? listRecordTypes : normalizeDumpLines;
    expect(normalise(player.records())).toEqual(normalise(scenario.records));
  });
});

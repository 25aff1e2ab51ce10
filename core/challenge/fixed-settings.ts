/** The settings that a learner cannot change. They are part of the program, so a game uses no client config that is not on screen. */
import type { ChallengeSetting } from '#core/lab-api/views/challenge-views.ts';
import type { Challenge } from './challenge.ts';

/** Timeouts are shorter than Kafka's defaults, so that a fault needs little simulated time. */
const COMMON: readonly ChallengeSetting[] = [
  { name: 'request.timeout.ms', scope: 'client', choices: ['2000'] },
  { name: 'linger.ms', scope: 'producer', choices: ['0'] },
];

const TRANSACTIONAL: readonly ChallengeSetting[] = [
  { name: 'transaction.timeout.ms', scope: 'producer', choices: ['10000'] },
  { name: 'transaction.version', scope: 'cluster', choices: ['2'] },
];

const PROCESSOR: readonly ChallengeSetting[] = [
  { name: 'group.id', scope: 'consumer', choices: ['billing'] },
  { name: 'enable.auto.commit', scope: 'consumer', choices: ['false'] },
  { name: 'auto.offset.reset', scope: 'consumer', choices: ['earliest'] },
  { name: 'isolation.level', scope: 'consumer', choices: ['read_committed'] },
  { name: 'max.poll.records', scope: 'consumer', choices: ['1'] },
];

/** Returns a challenge with the fixed settings that apply to its program, except for those that it defines itself. */
export function addFixedSettings(challenge: Challenge): Challenge {
  const defines = (name: string) => challenge.settings.some((setting) => setting.name === name);
  const fixed = [
    ...COMMON,
    ...(defines('transactional.id') ? TRANSACTIONAL : []),
    ...(challenge.isProcessor ? PROCESSOR : []),
  ];
  return { ...challenge, settings: [...challenge.settings, ...fixed.filter(({ name }) => !defines(name))] };
}

import { expect, test } from 'vitest';
import { parseStoredTrial } from '#core/verify/stored-trial.ts';
import { toFault, WORKLOAD } from '../../../support/verify/workload.ts';

const TRIAL = { workload: WORKLOAD, options: ['read'], schedule: [toFault('kill before Produce')] };

test('keeps only the declared fields', () => {
  const planted = { command: ['touch', 'x'], commands: { read: 'touch x' }, read: 'touch x' };
  const definition = { ...TRIAL, ...planted, workload: { ...WORKLOAD, ...planted } };
  expect(parseStoredTrial(definition)).toEqual(TRIAL);
});

test.each([
  ['a command as an option', { options: ['touch x'] }],
  ['--send beside an input topic', { options: ['send'] }],
  ['a topic name that is a path', { workload: { ...WORKLOAD, outputs: [{ name: '../x', partitions: 1 }] } }],
  ['no template for an input', { workload: { ...WORKLOAD, templates: [{ topic: 'other', value: '' }] } }],
  ['a fault in the last step', { schedule: [toFault('kill before Produce', 3)] }],
  ['a fault at another request', { schedule: [toFault('kill before Metadata')] }],
])('rejects %s', (_, change) => {
  expect(parseStoredTrial({ ...TRIAL, ...change })).toBeUndefined();
});

test.each([
  ['kill-before', 'EndTxn', toFault('kill before EndTxn')],
  ['kill-after', 'EndTxn', toFault('kill after EndTxn')],
  ['pause', 'Produce', toFault('zombie before Produce')],
  ['pause', 'Fetch', toFault('zombie after Fetch')],
  ['transaction-timeout', 'Produce', toFault('transaction-timeout after Produce')],
  ['restart', undefined, toFault('restart')],
])('upgrades %s at %s from version 0.2.0', (kind, api, fault) => {
  const { inputs, deadLetters, ...rest } = WORKLOAD;
  const definition = {
    workload: { ...rest, input: inputs[0] },
    hasCheck: true,
    schedule: [{ kind, api, step: 2, nth: 1 }],
  };
  expect(parseStoredTrial(definition)).toEqual({ workload: WORKLOAD, options: ['check'], schedule: [fault] });
});

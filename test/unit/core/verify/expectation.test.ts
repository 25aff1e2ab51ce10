import { expect, test } from 'vitest';
import { learnExpectation } from '#core/verify/expectation.ts';
import { createInput } from '#core/verify/workload.ts';
import { WORKLOAD } from '../../../support/verify/run-schedule.ts';

const INPUTS = createInput({ ...WORKLOAD, count: 3 }).filter(({ isAborted }) => !isAborted);

/** Parses `key=value` pairs, in which `#1` is the first input's ID. */
function parseOutput(text: string) {
  return text
    .replaceAll(/#(\d)/g, 'rec00$1x')
    .split(' ')
    .map((record, offset) => {
      const [key = '', value = ''] = record.split('=');
      return { topic: 'invoices', partition: 0, offset, key, value, producerEpoch: 0, isCommitted: true };
    });
}

test.each([
  ['ignores timestamps', '#1=10 #2=11 #3=12', '#1=20 #2=21 #3=22', []],
  ['accepts a filter', '#1= #3=', '#1= #3=', []],
  ['counts several outputs per input', '#1=a #1=b', '#1=a', ['lost']],
  ['finds an encoded duplicate', 'a=x b=y c=z', 'a=x b=y b=y c=z', ['duplicate']],
  ['draws no conclusion from unknown contents', 'a=x b=y c=z', 'a=x b=y c=w', undefined],
  ['ignores intermediate totals', 'k=1 k=2 k=3', 'k=3', []],
  ['finds a total that is too high', 'k=1 k=3', 'k=1 k=4', ['duplicate']],
  ['finds a total that is too low', 'k=1 k=3', 'k=2', ['lost']],
])('%s', (_, clean, output, anomalies) => {
  const expectation = learnExpectation(INPUTS, [parseOutput(clean)]);
  expect(expectation).toBeDefined();
  expect(
    expectation?.check(INPUTS, parseOutput(output), 'exactly-once')?.map(({ anomaly }) => anomaly),
  ).toEqual(anomalies);
});

test.each([
  ['runs with different inputs in their output', '#1= #2=', '#1= #2= #3='],
  ['counts per batch', 'k=1 k=2', 'k=3'],
  ['the latest ID of a key', 'k=#1 k=#3', 'k=#1 k=#3'],
])('learns nothing from %s', (_, ...runs) => {
  expect(learnExpectation(INPUTS, runs.map(parseOutput))).toBeUndefined();
});

test.each([
  ['k=1 k=2 k=3', 'k=3'],
  ['k=3', 'k=1 k=3'],
])('learns totals although a cache leaves one run only the last: %s and %s', (...runs) => {
  const expectation = learnExpectation(INPUTS, runs.map(parseOutput));
  expect(expectation?.check(INPUTS, parseOutput('k=4'), 'exactly-once')).toMatchObject([
    { anomaly: 'duplicate' },
  ]);
});

test('draws no conclusion from a second copy in another output topic, unless duplicates are allowed', () => {
  const clean = parseOutput('#1= #2= #3=');
  const output = [...clean, ...parseOutput('#2=').map((record) => ({ ...record, topic: 'rejected' }))];
  const expectation = learnExpectation(INPUTS, [clean]);
  expect(expectation?.check(INPUTS, output, 'exactly-once')).toBeNull();
  expect(expectation?.check(INPUTS, output, 'at-least-once')).toEqual([]);
});

test.each([
  ['one record per input', '#1= #2= #3=', false],
  ['two records per input', '#1=a #1=b #2=a #2=b #3=a #3=b', false],
  ['summaries that name the first input of a batch', '#1= #1=count #2= #3= #2=count', true],
  ['records without IDs', 'a=x b=y c=z', true],
])('finds whether %s may depend on batching', (_, clean, mayDependOnBatching) => {
  expect(learnExpectation(INPUTS, [parseOutput(clean)])).toMatchObject({ mayDependOnBatching });
});

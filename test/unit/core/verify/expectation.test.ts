import { expect, test } from 'vitest';
import { guessExpectations, learnIdExpectation, noticesRepetition } from '#core/verify/expectation.ts';
import { type Observation, ROWS, type SubmittedInput } from '#core/verify/observation.ts';
import { formatInputId } from '#core/verify/workload.ts';

const INPUTS: readonly SubmittedInput[] = [1, 2, 3].map((n) => ({
  id: formatInputId(n),
  step: n,
  outcome: 'accepted',
  record: { topic: 'orders', partition: 0, offset: n - 1, key: Buffer.from('account'), value: null },
}));

/** Parses `key=value` pairs, in which `#1` is the first input's ID. */
function parseOutput(text: string, topic = 'invoices') {
  return (text.replaceAll(/#(\d)/g, 'rec00$1x').match(/\S+/g) ?? []).map((record, offset) => {
    const [key = '', value = ''] = record.split('=');
    return { topic, partition: 0, offset, key, value };
  });
}

function toRun(text: string, rest: Partial<Observation> = {}): Observation {
  return { inputs: INPUTS, output: parseOutput(text), deadLetters: [], ...rest };
}

/** Learns as a search does: by ID, or else with the first guess that notices the control run. */
function learn(clean: readonly string[], control = '') {
  const runs = clean.map((text) => toRun(text));
  return (
    learnIdExpectation(runs) ??
    guessExpectations(runs).find((guess) => noticesRepetition(guess, toRun(control)))
  );
}

test.each([
  ['ignores timestamps', '#1=10 #2=11 #3=12', '', '#1=20 #2=21 #3=22', []],
  ['accepts a filter', '#1= #3=', '', '#1= #3=', []],
  ['counts several outputs per input', '#1=a #1=b', '', '#1=a', ['lost']],
  ['finds an encoded duplicate', 'a=x b=y c=z', 'a=x a=x b=y c=z', 'a=x b=y b=y c=z', ['duplicate']],
  ['draws no conclusion from unknown contents', 'a=x b=y c=z', 'a=x a=x b=y c=z', 'a=x b=y c=w', undefined],
  ['ignores intermediate totals', 'k=1 k=2 k=3', 'k=4', 'k=3', []],
  ['finds a total that is too high', 'k=1 k=3', 'k=4', 'k=1 k=4', ['duplicate']],
  ['finds a total that is too low', 'k=1 k=3', 'k=4', 'k=2', ['lost']],
  [
    'does not take growing values for a total',
    'k=1 k=2 k=3',
    'k=1 k=1 k=2 k=3',
    'k=1 k=2 k=2 k=3',
    ['duplicate'],
  ],
])('%s', (_, clean, control, output, anomalies) => {
  const expectation = learn([clean], control);
  expect(expectation).toBeDefined();
  expect(expectation?.check(toRun(output), 'exactly-once')?.map(({ anomaly }) => anomaly)).toEqual(anomalies);
});

test.each([
  ['runs with different inputs in their output', ['#1= #2=', '#1= #2= #3='], '#1= #1= #2='],
  ['counts per batch', ['k=1 k=2', 'k=3'], 'k=4'],
  ['the latest ID of a key', ['k=#1 k=#3', 'k=#1 k=#3'], 'k=#1 k=#1 k=#3'],
  ['a maximum, which a repeated input does not raise', ['k=1 k=3', 'k=3'], 'k=1 k=3'],
])('learns nothing from %s', (_, runs, control) => {
  expect(learn(runs, control)).toBeUndefined();
});

test.each([
  ['k=1 k=2 k=3', 'k=3'],
  ['k=3', 'k=1 k=3'],
])('learns totals although a cache leaves one run only the last: %s and %s', (...runs) => {
  expect(learn(runs, 'k=4')?.matching).toBe('total');
});

test('draws no conclusion from a second copy in another output topic, unless duplicates are allowed', () => {
  const expectation = learn(['#1= #2= #3=']);
  const run = toRun('', { output: [...parseOutput('#1= #2= #3='), ...parseOutput('#2=', 'rejected')] });
  expect(expectation?.check(run, 'exactly-once')).toBeNull();
  expect(expectation?.check(run, 'at-least-once')).toEqual([]);
});

test.each([
  ['instead of its output', '#1= #3=', []],
  ['beside its output', '#1= #2= #3=', []],
  ['beside two copies of its output', '#1= #2= #2= #3=', ['duplicate']],
])('judges a dead letter %s', (_, output, anomalies) => {
  const run = toRun(output, { deadLetters: parseOutput('#2= #2=', 'dlt') });
  expect(
    learn(['#1= #2= #3='])
      ?.check(run, 'exactly-once')
      ?.map(({ anomaly }) => anomaly),
  ).toEqual(anomalies);
});

test('finds the loss of a record that is always a dead letter', () => {
  const expectation = learnIdExpectation([toRun('#1= #3=', { deadLetters: parseOutput('#2=', 'dlt') })]);
  expect(expectation?.check(toRun('#1= #3='), 'at-least-once')).toMatchObject([
    { anomaly: 'lost', id: 'rec002x' },
  ]);
});

test.each([
  ['no effect', '', '', []],
  ['every effect', '#4=', '=#4', []],
  ['a row but no record', '', '=#4', ['lost']],
])('judges a failed command with %s', (_, records, rows, anomalies) => {
  const sent = (n: number, outcome: SubmittedInput['outcome']) => ({
    id: formatInputId(n),
    step: 2,
    outcome,
  });
  const clean = toRun('', {
    inputs: [sent(1, 'accepted')],
    output: [...parseOutput('#1='), ...parseOutput('=#1', ROWS)],
  });
  const run = toRun('', {
    inputs: [sent(4, 'indeterminate')],
    output: [...parseOutput(records), ...parseOutput(rows, ROWS)],
  });
  const findings = learnIdExpectation([clean])?.check(run, 'at-least-once');
  expect(findings?.map(({ anomaly }) => anomaly)).toEqual(anomalies);
});

test('checks the order of records, but not that of rows', () => {
  const check = (topic: string) =>
    learnIdExpectation([toRun('', { output: parseOutput('=#1 =#2 =#3', topic) })])?.check(
      toRun('', { output: parseOutput('=#2 =#1 =#3', topic) }),
      'exactly-once',
    );
  expect(check('invoices')).toMatchObject([{ anomaly: 'reordered' }]);
  expect(check(ROWS)).toEqual([]);
});

test('does not accept a null key in place of the key "null"', () => {
  const output = parseOutput('null=x b=y c=z').map((record, i) =>
    i === 0 ? { ...record, key: null } : record,
  );
  const expectation = learn(['null=x b=y c=z'], 'null=x b=y b=y c=z');
  expect(expectation?.check(toRun('', { output }), 'exactly-once')).toBeNull();
});

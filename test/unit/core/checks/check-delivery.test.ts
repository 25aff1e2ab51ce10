import { expect, test } from 'vitest';
import { checkDelivery, type DeliveryInput } from '#core/checks/check-delivery.ts';
import { GUARANTEES } from '#core/lab-api/views/verify-views.ts';

const expected = new Map([
  ['x', 1],
  ['y', 1],
]);
const INPUTS: readonly DeliveryInput[] = [
  { id: '1', expected, orderKey: 'key' },
  { id: '2', expected, orderKey: 'key' },
  { id: '3', expected, isAborted: true },
];

/** Parses records such as `x1`: the output for input 1 in topic x. */
function parseOutputs(text: string) {
  return text.split(' ').map(([topic = '', id = ''], offset) => ({ topic, partition: 0, offset, id }));
}

test.each([
  ['x1 y1 x2 y2', '', '', ''],
  ['x2 y2', 'lost', 'lost', ''],
  ['x1 y1 x2 y2 x1 y1', 'duplicate', '', 'duplicate'],
  ['x1 x1 y1 x2 y2', 'partial', '', 'duplicate'],
  ['x1 x2 y2', 'partial', 'lost', ''],
  ['x1 y1 x2 y2 x3', 'aborted-read', '', ''],
  ['x2 x1 y1 y2', 'reordered', 'reordered', 'reordered'],
])('%s is "%s" for exactly once, "%s" for at least once and "%s" for at most once', (text, ...anomalies) => {
  const findings = GUARANTEES.map((guarantee) => checkDelivery(INPUTS, parseOutputs(text), guarantee));
  expect(findings.map((each) => each.map(({ anomaly }) => anomaly).join())).toEqual(anomalies);
});

test('accepts any order of unrelated inputs', () => {
  const inputs = INPUTS.map((input) => ({ ...input, orderKey: input.id }));
  expect(checkDelivery(inputs, parseOutputs('x2 x1 y1 y2'), 'exactly-once')).toEqual([]);
});

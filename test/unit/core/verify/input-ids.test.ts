import { expect, test } from 'vitest';
import {
  createInput,
  describeInputId,
  findInputIds,
  formatInputId,
  toInputUuid,
} from '#core/verify/workload.ts';
import { WORKLOAD } from '../../../support/verify/workload.ts';

const UUID = '00000002-fe9c-4e05-8000-000000000002';
const WITH_UUID = {
  ...WORKLOAD,
  templates: [{ key: '{uuid}', value: '{"id":"{uuid}","n":{n}}', headers: {} }],
};

test.for([1, 42, 999, 1000, 9999])('input %i has a version 4 UUID that is matched as its ID', (n) => {
  const id = formatInputId(n);
  const uuid = toInputUuid(id);
  expect(uuid).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  for (const value of [uuid, uuid.toUpperCase(), `10${uuid.replaceAll('-', '')}01`, `${id}|${uuid}`])
    expect(findInputIds({ key: null, value })).toEqual([id]);
});

test.for([
  '3f2b8c1e-7a4d-4e05-8000-000000000002',
  '00000000-0000-4000-8000-000000000002',
  '00000001-fe9c-4e05-8000-000000000002',
])('%s is not an input ID', (value) => {
  expect(findInputIds({ key: null, value })).toEqual([]);
});

test('a template inserts the UUID', () => {
  expect(String(createInput(WITH_UUID)[1]?.value)).toBe(`{"id":"${UUID}","n":2}`);
});

test('a message names the UUID only if the input has one', () => {
  expect(describeInputId('rec002x', { workload: WITH_UUID, commands: {} })).toBe(`rec002x (${UUID})`);
  expect(describeInputId('rec002x', { workload: WORKLOAD, commands: {} })).toBe('rec002x');
});

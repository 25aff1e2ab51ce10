import { expect, it } from 'vitest';
import { classifyGuarantee } from '#core/lab-api/guarantee.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import {
  findProblems,
  GUARANTEES,
  readConfig,
  setProperties,
  toForm,
  toSettings,
} from '../../../../../renderer/features/sandbox/producer/producer-form.ts';
import {
  parsePattern,
  toPatternForm,
} from '../../../../../renderer/features/sandbox/records/pattern-form.ts';

it.each([
  [{}, 'idempotent'],
  [{ acks: '1' }, 'atLeastOnce'],
  [{ acks: '0' }, 'atMostOnce'],
  [{ retries: '0' }, 'atMostOnce'],
])('keeps the properties and guarantee of %j through the form', (config, guarantee) => {
  const settings = { ...DEFAULT_SETTINGS, config };
  const form = toForm(settings, 'tx');
  expect(findProblems(form)).toEqual([]);
  expect(toSettings(form, settings)).toMatchObject(settings);
  expect(classifyGuarantee(toSettings(form, settings))).toBe(guarantee);
});

it.each([
  [{ acks: '1' }, 'producer.conflict.acks'],
  [{ 'enable.idempotence': 'false' }, 'producer.conflict.idempotence'],
])('reports that %j conflicts with transactions', (config, key) => {
  expect(findProblems(toForm({ ...DEFAULT_SETTINGS, transactionalId: 'tx', config }, 'tx'))).toMatchObject([
    { key },
  ]);
});

it('leaves idempotence unset, so that acks=1 disables it without an error', () => {
  const settings = { ...DEFAULT_SETTINGS, config: { acks: '1' } };
  expect(toSettings(toForm(settings, 'tx'), settings).config).toEqual({ acks: '1' });
});

it.each(Object.values(GUARANTEES))('pasted properties override %j, until a control is used', (config) => {
  const form = toForm({ ...DEFAULT_SETTINGS, config }, 'tx');
  const others = 'max.in.flight.requests.per.connection=5\nretries=5';
  form.extraProperties = `enable.idempotence=TRUE\n${others}\nacks = -1`;
  expect(findProblems(form)).toEqual([]);
  expect(toSettings(form, DEFAULT_SETTINGS).config).toMatchObject({ ...GUARANTEES.idempotent, retries: '5' });
  setProperties(form, { acks: '1' });
  expect(findProblems(form)).toMatchObject([{ key: 'producer.conflict.acks' }]);
  setProperties(form, { 'enable.idempotence': '' });
  expect(findProblems(form)).toEqual([]);
  expect(readConfig(form)).toMatchObject({ acks: '1', 'enable.idempotence': '' });
  expect(form.extraProperties).toBe(others);
});

it('distinguishes a null key from an empty one, and names an invalid field', () => {
  const form = { ...toPatternForm(), key: '', headers: 'a=1=2, a=' };
  expect(parsePattern(form)).toMatchObject({
    key: '',
    headers: [
      { key: 'a', value: '1=2' },
      { key: 'a', value: '' },
    ],
  });
  expect(parsePattern({ ...form, isKeyNull: true, partition: '0' })).toMatchObject({
    key: null,
    partition: 0,
  });
  for (const field of ['headers', 'partition']) expect(parsePattern({ ...form, [field]: '-1' })).toBe(field);
});

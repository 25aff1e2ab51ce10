import { expect, it } from 'vitest';
import { classifyGuarantee } from '../../../../../renderer/drawings/system/guarantee.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import {
  findProblems,
  GUARANTEES,
  readConfig,
  setProperties,
  toForm,
  toSettings,
} from '../../../../../renderer/features/sandbox/producer/producer-form.ts';
import { createDraft, parseDraft } from '../../../../../renderer/features/sandbox/producer/record-draft.ts';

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
  const draft = { ...createDraft(DEFAULT_SETTINGS), key: '', headers: 'a=1=2, a=' };
  expect(parseDraft(draft)).toMatchObject({
    template: {
      key: '',
      headers: [
        { key: 'a', value: '1=2' },
        { key: 'a', value: '' },
      ],
    },
  });
  expect(parseDraft({ ...draft, isKeyNull: true })).toMatchObject({ template: { key: null } });
  for (const field of ['count', 'headers', 'rate'])
    expect(parseDraft({ ...draft, [field]: '0' })).toBe(field);
});

it('records that the user chose a name, and keeps that when the producer is configured', () => {
  const form = toForm(DEFAULT_SETTINGS, 'tx');
  expect(toSettings(form, DEFAULT_SETTINGS).hasOwnName).toBeUndefined();
  const named = toSettings({ ...form, name: 'order-svc-pod-7f9c' }, DEFAULT_SETTINGS);
  expect(toSettings(toForm(named, 'tx'), named).hasOwnName).toBe(true);
});

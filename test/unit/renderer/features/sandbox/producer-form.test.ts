import { expect, it } from 'vitest';
import { classifyGuarantee } from '../../../../../renderer/drawings/system/guarantee.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import {
  findProblems,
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

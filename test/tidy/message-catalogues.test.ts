/** Checks the properties of core's message catalogues that the compiler cannot. */

import { expect, it } from 'vitest';
import { startMessagesKo } from '#core/host/start-failure-messages.ts';
import { doctorKo } from '../../renderer/features/doctor/ko.ts';
import { errorsKo } from '../../renderer/i18n/errors/ko.ts';
import { readTrackedFiles } from './tracked-files.ts';

const modules: { readonly [name: string]: { readonly templates?: { readonly [key: string]: string } } }[] =
  await Promise.all(
    readTrackedFiles()
      .filter(({ path }) => /^core\/.+-messages\.ts$/.test(path))
      .map(({ path }) => import(/* @vite-ignore */ new URL(`../../${path}`, import.meta.url).href)),
  );
const english = modules
  .flatMap((module) => Object.values(module))
  .flatMap(({ templates = {} }) => Object.entries(templates));
const korean: typeof errorsKo = { ...errorsKo, ...startMessagesKo, ...doctorKo };

function findPlaceholders(template = '{untranslated}'): Set<string> {
  return new Set(template.match(/(?<=\{)\w+/g));
}

it('uses each message key in only one catalogue', () => {
  const keys = english.map(([key]) => key);
  expect(keys).toContain('disk.full');
  expect(keys).toEqual([...new Set(keys)]);
});

it('has a Korean template with the same placeholders for every message', () => {
  expect(english.map(([key]) => [key, findPlaceholders(korean[key])])).toEqual(
    english.map(([key, template]) => [key, findPlaceholders(template)]),
  );
});

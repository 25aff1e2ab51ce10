/** Builds the glossary from the terms, the lab's config tables and Kafka's errors, and searches it. */
import { groupBy } from '#core/base/group-by.ts';
import { describeWithHint, diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import type { SettingView } from '#core/lab-api/views/config-views.ts';
import { ERRORS, type ErrorName } from '#core/protocol/errors.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';
import { termsEn } from '../../ui/terms/en.ts';
import { termsKo } from '../../ui/terms/ko.ts';
import { findTerms, SPELLINGS, type TermId } from '../../ui/terms/terms.ts';
import { SETTINGS_KO } from './settings-ko.ts';

/** A term, a setting or an error, described in the window's language. */
export interface Definition {
  readonly kind: 'term' | 'setting' | 'error';
  /** Unique among the definitions of its kind. For a term, its `TermId`; for an error, a name that Doctor recognises. */
  readonly id: string;
  readonly name: string;
  /** Its names in both languages. */
  readonly spellings: readonly string[];
  readonly meaning: string;
  /** A setting's scope and default, or an error's code. */
  readonly facts: string;
}

/** The exceptions that the Java client raises without an error code from the broker. */
const CLIENT_EXCEPTIONS: { readonly [name: string]: (text: Translator) => string } = {
  'org.apache.kafka.clients.consumer.CommitFailedException': ({ format }) =>
    format(diagnosisMessage('diagnosis.client.commit-failed.description')),
  'org.apache.kafka.clients.producer.BufferExhaustedException': ({ format }) =>
    format(diagnosisMessage('diagnosis.client.buffer-exhausted.description')),
  'org.apache.kafka.common.errors.TimeoutException': ({ t }) => t('glossary.timeout'),
};

/** The pattern of a whole stack trace would overflow the stack of the regular expression compiler. */
const PATTERN_CHARACTERS_MAX = 100;

/** Returns the terms in alphabetical order, then the settings that no term covers, then the errors. */
export function listDefinitions(settings: readonly SettingView[], text: Translator): readonly Definition[] {
  const terms = (Object.keys(SPELLINGS) as TermId[]).map((id) => defineTerm(id, settings, text));
  const covered = new Set(terms.flatMap(({ spellings }) => spellings));
  const others = groupBy(
    settings.filter(({ name }) => !covered.has(name)),
    ({ name }) => name,
  );
  return [
    ...terms.sort((a, b) => a.name.localeCompare(b.name, text.language)),
    ...[...others].map(([name, scopes]) => defineSetting(name, scopes, text)),
    ...defineErrors(text),
  ];
}

function splitDefinition(definition: string): readonly [name: string, meaning: string] {
  const colon = definition.indexOf(': ');
  // A name such as `poll()` keeps its case.
  const meaning = definition.slice(colon + 2).replace(/^[a-z](?=[a-z]* )/, (first) => first.toUpperCase());
  return [definition.slice(0, colon), meaning];
}

function defineTerm(id: TermId, settings: readonly SettingView[], text: Translator): Definition {
  const [name, meaning] = splitDefinition(text.t(`term.${id}`));
  // “In-sync replicas (ISR)” has two names.
  const names = [termsEn, termsKo].flatMap((terms) =>
    splitDefinition(terms[`term.${id}`])[0].split(/ ?[()]/),
  );
  const spellings = [name, ...SPELLINGS[id], ...names.filter(Boolean)];
  // A later scope can give the name another meaning, as the topic's compression.type does.
  const setting = settings.find((each) => spellings.includes(each.name));
  const facts = setting
    ? `${setting.name === name ? '' : `${setting.name}: `}${formatScope(setting, text)}`
    : '';
  return { kind: 'term', id, name, spellings, meaning, facts };
}

function defineSetting(name: string, scopes: readonly SettingView[], text: Translator): Definition {
  const meaning = (text.language === 'ko' && SETTINGS_KO[name]) || (scopes[0]?.about ?? '');
  const facts = scopes.map((setting) => formatScope(setting, text)).join(' · ');
  return { kind: 'setting', id: name, name, spellings: [name], meaning, facts };
}

function formatScope({ scope, default: value }: SettingView, { t }: Translator): string {
  return t('glossary.scope', { scope }) + (value ? `, ${t('glossary.default', { value })}` : '');
}

function defineErrors(text: Translator): readonly Definition[] {
  const { format } = text;
  const define = (id: string, name: string, meaning: string, facts: string): Definition => ({
    kind: 'error',
    id,
    name,
    spellings: id.includes('.') ? [name] : [name, id],
    meaning,
    facts,
  });
  return [
    ...Object.entries(CLIENT_EXCEPTIONS).map(([id, getMeaning]) =>
      define(id, id.replace(/.*\./, ''), getMeaning(text), format(diagnosisMessage('diagnosis.client'))),
    ),
    ...(Object.keys(ERRORS) as ErrorName[])
      .filter((id) => id !== 'NONE')
      .map((id) =>
        define(id, ERRORS[id].exception, format(describeWithHint(id)), `${id} (${ERRORS[id].code})`),
      ),
  ];
}

/** Ignores case and separators, which vary: `enable-auto-commit` is `enable.auto.commit`, and `데드레터` is `데드 레터`. */
function normalise(text: string): string {
  return text
    .normalize()
    .toLowerCase()
    .replaceAll(/[ ._-]/g, '');
}

/** Returns a pattern that finds a query at the start of a word, so that `LSO` does not find `also`, with any separators. */
export function createPattern(query: string): RegExp {
  const characters = [...normalise(query)]
    .slice(0, PATTERN_CHARACTERS_MAX)
    .map((each) => each.replace(/[$()*+?[\\\]^{|}]/, '\\$&'));
  return new RegExp(`(?<![a-z])${characters.join('[ ._-]?')}`, 'i');
}

/**
 * Returns the definitions that a query names: as a whole or else, as in a pasted line of a log or a config file, with a qualified name.
 * Errors come first, from the last, which is the root cause of a stack trace.
 */
export function findNamed(definitions: readonly Definition[], query: string): readonly Definition[] {
  const byName = groupBy(
    definitions.flatMap((definition) => definition.spellings.map((name) => ({ name, definition }))),
    ({ name }) => normalise(name),
  );
  const find = (name: string) => {
    const found = byName.get(normalise(name)) ?? byName.get(normalise(name).replace(/s$/, '')) ?? [];
    return [...new Set(found.map(({ definition }) => definition))];
  };
  const whole = find(query);
  if (whole.length > 0) return whole;
  const names = query.match(/[\w.-]*\w/g)?.filter((name) => /[._]|[a-z][A-Z]/.test(name)) ?? [];
  const found = names.reverse().flatMap((name) => [...find(name), ...find(name.split('.').at(-1) ?? '')]);
  return [...new Set([...found.filter(({ kind }) => kind === 'error'), ...found])];
}

/** Returns the definitions for a query, best first: those that it names, those whose name it begins a word of, and the terms in it. */
export function searchDefinitions(definitions: readonly Definition[], query: string): readonly Definition[] {
  if (normalise(query) === '') return [];
  const pattern = createPattern(query);
  const partial = definitions.filter(({ spellings }) =>
    spellings.some((each) => pattern.test(each) || pattern.test(each.replaceAll(/(?<=[a-z])[A-Z]/g, ' $&'))),
  );
  const found = [...new Set([...findNamed(definitions, query), ...partial])];
  if (found.length > 0) return found;
  const terms = new Set<string>(findTerms(query.normalize()).map(({ term }) => term));
  return definitions.filter(({ kind, id }) => kind === 'term' && terms.has(id));
}

/** Builds the glossary from the terms, Kafka's settings, errors, APIs and states, and searches it. */
import { parseErrorText } from '#core/doctor/errors/parse-error-text.ts';
import { describeWithHint, diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import type { ReferenceView, SettingView } from '#core/lab-api/views/config-views.ts';
import { CLIENT_ERROR_IDS } from '#core/lab-api/views/diagnosis-views.ts';
import { ERRORS, type ErrorName } from '#core/protocol/errors.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';
import { termsEn } from '../../ui/terms/en.ts';
import { termsKo } from '../../ui/terms/ko.ts';
import { findTerms, SPELLINGS, type TermId } from '../../ui/terms/terms.ts';
import { SETTINGS_KO } from './settings-ko.ts';
import { createPattern, normalise, removeJavaSuffixes, searchTexts } from './text-search.ts';

/** A term, a setting, an error, or an API or state of the protocol, described in the window's language. */
export interface Definition {
  readonly kind: 'term' | 'setting' | 'error' | 'protocol';
  /** Unique among the definitions of its kind. For a term, its `TermId`; for an error, its Java class or else Doctor's ID. */
  readonly id: string;
  readonly name: string;
  /** Its names in both languages. */
  readonly spellings: readonly string[];
  readonly meaning: string;
  /** A setting's scope and default, an error's code or an API's key. */
  readonly facts: string;
}

/** The client errors that have a Java class of their own. */
const CLIENT_EXCEPTIONS: { readonly [error: string]: string } = {
  'commit-failed': 'org.apache.kafka.clients.consumer.CommitFailedException',
  'buffer-exhausted': 'org.apache.kafka.clients.producer.BufferExhaustedException',
  'call-timeout': 'org.apache.kafka.common.errors.TimeoutException',
};

/** A shorter query names a subject, and does not describe a symptom. */
const QUESTION_WORDS_MIN = 4;

/** Returns the terms in alphabetical order, then the settings that no term covers, the errors, the APIs and the states. */
export function listDefinitions(reference: ReferenceView, text: Translator): readonly Definition[] {
  const { settings } = reference;
  const terms = (Object.keys(SPELLINGS) as TermId[]).map((id) => defineTerm(id, settings, text));
  const covered = new Set(terms.flatMap(({ spellings }) => spellings));
  const others = Map.groupBy(
    settings.filter(({ name }) => !covered.has(name)),
    ({ name }) => name,
  );
  return [
    ...terms.sort((a, b) => a.name.localeCompare(b.name, text.language)),
    ...[...others].map(([name, scopes]) => defineSetting(name, scopes, text)),
    ...defineErrors(text),
    ...defineProtocol(reference, text),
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
    spellings: id in ERRORS ? [name, id] : [name],
    meaning,
    facts,
  });
  return [
    ...CLIENT_ERROR_IDS.map((id) =>
      define(
        CLIENT_EXCEPTIONS[id] ?? id,
        CLIENT_EXCEPTIONS[id]?.replace(/.*\./, '') ?? format(diagnosisMessage(`diagnosis.client.${id}`)),
        // Doctor's description of this one is about a pasted text.
        id === 'call-timeout'
          ? text.t('glossary.timeout')
          : format(diagnosisMessage(`diagnosis.client.${id}.description`)),
        format(diagnosisMessage('diagnosis.client')),
      ),
    ),
    ...(Object.keys(ERRORS) as ErrorName[])
      .filter((id) => id !== 'NONE')
      .map((id) =>
        define(id, ERRORS[id].exception, format(describeWithHint(id)), `${id} (${ERRORS[id].code})`),
      ),
  ];
}

function defineProtocol({ apis, states }: ReferenceView, { t }: Translator): readonly Definition[] {
  return [
    ...apis.map(({ name, key, request, response }) => ({
      id: name,
      name,
      facts: t('glossary.api', { key }),
      meaning: t('glossary.api.fields', { request: request.join(', '), response: response.join(', ') }),
    })),
    ...states.map(({ name, owner, previous }) => ({
      id: `${owner} ${name}`,
      name,
      facts: t('glossary.state', { owner }),
      meaning:
        t(`glossary.state.${owner}`, { name }) +
        t('glossary.state.previous', { previous: previous.join(', ') }),
    })),
  ].map((each) => ({ ...each, kind: 'protocol', spellings: [each.name] }));
}

/** Returns the ID of the error that Doctor recognises in a text. A number alone is more likely an offset or a PID than an error code. */
export function findErrorId(text: string): string | undefined {
  const id = /[a-z]/i.test(text) ? parseErrorText(text)?.id : undefined;
  return id && (CLIENT_EXCEPTIONS[id] ?? id);
}

/**
 * Returns the definitions that a query names: as a whole or else, as in a pasted line of a log or a config file, with a qualified name.
 * Errors come first: the one that Doctor would explain, and then the others from the last, which is the root cause of a stack trace.
 */
export function findNamed(definitions: readonly Definition[], query: string): readonly Definition[] {
  const byName = Map.groupBy(
    definitions.flatMap((definition) => definition.spellings.map((name) => ({ name, definition }))),
    ({ name }) => normalise(name),
  );
  const find = (name: string) => {
    const key = normalise(removeJavaSuffixes(name));
    const found = byName.get(key) ?? byName.get(key.replace(/s$/, '')) ?? [];
    return [...new Set(found.map(({ definition }) => definition))];
  };
  const whole = find(query);
  if (whole.length > 0) return whole;
  const names = query.match(/[\w.-]*\w/g)?.filter((name) => /[._]|[a-z][A-Z]/.test(name)) ?? [];
  const found = names.reverse().flatMap((name) => [...find(name), ...find(name.split('.').at(-1) ?? '')]);
  const errorId = findErrorId(query);
  const explained = definitions.filter(({ id }) => id === errorId);
  return [...new Set([...explained, ...found.filter(({ kind }) => kind === 'error'), ...found])];
}

/**
 * Returns the definitions for a query, best first: those that it names or whose name it begins a word of, or else the client error that it
 * describes and the terms in it.
 */
export function searchDefinitions(definitions: readonly Definition[], query: string): readonly Definition[] {
  if (normalise(query) === '') return [];
  const pattern = createPattern(query);
  const partial = definitions.filter(({ spellings }) =>
    spellings.some((each) => pattern.test(each) || pattern.test(each.replaceAll(/(?<=[a-z])[A-Z]/g, ' $&'))),
  );
  const found = [...new Set([...findNamed(definitions, query), ...partial])];
  if (found.length > 0) return found;
  const terms = new Set<string>(
    findTerms(`${query} ${query.replaceAll(/-(?=[a-z])/gi, ' ')}`.normalize()).map(({ term }) => term),
  );
  const clientErrors = definitions
    .filter(({ kind, id }) => kind === 'error' && !(id in ERRORS))
    .map((definition) => ({ definition, passages: [{ weight: 1, text: definition.meaning }] }));
  const described = query.split(' ').length < QUESTION_WORDS_MIN ? [] : searchTexts(clientErrors, query);
  return [
    ...described.slice(0, 1).map(({ definition }) => definition),
    ...definitions.filter(({ kind, id }) => kind === 'term' && terms.has(id)),
  ];
}

/**
 * Computes the properties that Spring Boot reads from one file: it activates profiles, merges the active documents and
 * resolves placeholders.
 * @see Spring Boot's `ConfigDataEnvironment` and `Profiles`
 */
import type { ConfigFinding } from '../config-findings.ts';
import type { SpringProperty } from './flatten-yaml.ts';
import type { SpringProfiles, UnresolvedSetting } from './pasted-config.ts';
import { matchProfileExpression } from './profile-expression.ts';

/** A property whose `key` is canonical. */
export interface ResolvedProperty extends SpringProperty {
  /** The key as written. */
  readonly path: string;
  /** The placeholder defaults that `value` relies on. */
  readonly assumptions: readonly ConfigFinding[];
}

/** The effective `spring.*` properties of a file. */
export interface SpringEnvironment {
  readonly properties: ReadonlyMap<string, ResolvedProperty>;
  /** Undefined if the file does not use profiles. */
  readonly profiles: SpringProfiles | undefined;
  /** The malformed profile expressions. */
  readonly unresolved: readonly UnresolvedSetting[];
  readonly findings: readonly ConfigFinding[];
}

type Properties = ReadonlyMap<string, ResolvedProperty>;

const ON_PROFILE = 'spring.config.activate.onprofile';
const ON_PLATFORM = 'spring.config.activate.oncloudplatform';
const LEGACY_ON_PROFILE = 'spring.profiles';
const GROUP_PREFIX = 'spring.profiles.group.';
const ACTIVATING_KEYS = ['active', 'include', 'default'].map((name) => `spring.profiles.${name}`);
const PROFILES_LISTED_MAX = 100;
/** Limits the text that placeholders produce, which can grow exponentially. */
const EXPANDED_CHARS_MAX = 4 * 1024 * 1024;
const PLACEHOLDER_DEPTH_MAX = 32;
const SECRET_NAME = /pass|secret|jaas|token|credential|user.info|[._-]key\b/i;

/**
 * Applies relaxed binding, under which `batch-size`, `batchSize` and `batch_size` are one name. The keys of a
 * `properties` map and the names of profile groups are kept as written.
 */
export function toCanonicalKey(path: string): string {
  const dotted = path.replaceAll(/\.?\[([^[\]]+)\]/g, '.$1');
  const [name = ''] = /^.*?\.(?:properties|profiles\.group)\./i.exec(dotted) ?? [dotted];
  return name.toLowerCase().replaceAll(/[-_]/g, '') + dotted.slice(name.length);
}

/** @param chosen Comma-separated profiles that replace `spring.profiles.active`, as on the command line. */
export function resolveSpringEnvironment(
  parsed: readonly (readonly SpringProperty[])[],
  chosen: string | undefined,
): SpringEnvironment {
  const documents = parsed.map(indexDocument);
  const base = mergeDocuments(documents.filter((document) => !isConditional(document)));
  const { active, assumptions } = activateProfiles(base, chosen);
  const unresolved: UnresolvedSetting[] = [];
  const properties = mergeDocuments(
    documents.filter((document) => {
      const condition = findCondition(document);
      if (condition === undefined || document.has(ON_PLATFORM)) return !isConditional(document);
      const matches = splitList(condition.value).map((each) => matchProfileExpression(each, active));
      if (matches.includes(null)) unresolved.push({ key: null, line: condition.line });
      return matches.length === 0 || matches.includes(true);
    }),
  );
  const named = [
    ...documents.flatMap((document) => findCondition(document)?.value?.split(/[,!&|()]/) ?? []),
    ...[...base.keys()]
      .filter((key) => key.startsWith(GROUP_PREFIX))
      .map((key) => key.slice(GROUP_PREFIX.length)),
  ];
  const available = [...new Set(splitList(named.join(',')))].slice(0, PROFILES_LISTED_MAX);
  const usesProfiles =
    available.length > 0 || chosen !== undefined || ACTIVATING_KEYS.some((key) => base.has(key));
  const isUnknown = (name: string) => name !== 'default' && !available.includes(name);
  const unknown = splitList(chosen).filter(isUnknown).join(', ');
  return {
    properties,
    profiles: usesProfiles ? { active: [...active].slice(0, PROFILES_LISTED_MAX), available } : undefined,
    unresolved,
    findings: [
      ...assumptions,
      ...(unknown === ''
        ? []
        : [toFinding('spring-profile-absent', 'warning', undefined, { profiles: unknown })]),
      ...documents.flatMap(lintDocument),
    ],
  };
}

const findCondition = (document: Properties) => document.get(ON_PROFILE) ?? document.get(LEGACY_ON_PROFILE);

const isConditional = (document: Properties) =>
  findCondition(document) !== undefined || document.has(ON_PLATFORM);

function splitList(list: string | null | undefined): readonly string[] {
  return (list ?? '')
    .split(',')
    .map((item) => item.trim())
    .filter(Boolean);
}

function toFinding(
  code: ConfigFinding['code'],
  severity: ConfigFinding['severity'],
  property: ResolvedProperty | undefined,
  params: ConfigFinding['params'] = {},
): ConfigFinding {
  return { code, severity, keys: property ? [property.path] : [], line: property?.line ?? null, params };
}

/** Indexes a document by canonical key, and joins the items of each list with commas. */
function indexDocument(document: readonly SpringProperty[]): Properties {
  const indexed = new Map<string, ResolvedProperty>();
  for (const { key: written, value, line } of document) {
    const path = written.replace(/\[\d+\]$/, '');
    const key = toCanonicalKey(path);
    const earlier = /\[[1-9]\d*\]$/.test(written) ? indexed.get(key) : undefined;
    indexed.set(key, {
      key,
      path,
      line,
      value: earlier ? `${earlier.value},${value}` : value,
      assumptions: [],
    });
  }
  return indexed;
}

/** Merges documents, of which later ones override earlier ones, and resolves the placeholders in `spring.*` values. */
function mergeDocuments(documents: readonly Properties[]): Properties {
  const merged = new Map(documents.flatMap((document) => [...document]));
  let remainingChars = EXPANDED_CHARS_MAX;
  const resolve = (property: ResolvedProperty): ResolvedProperty => {
    const assumptions = new Map<string, ConfigFinding>();
    const expand = (text: string, depth: number): string | null => {
      remainingChars -= text.length + 1;
      if (remainingChars < 0 || depth > PLACEHOLDER_DEPTH_MAX) return null;
      return replacePlaceholders(text, (name, fallback) => {
        const defined = merged.get(toCanonicalKey(name))?.value ?? undefined;
        const source = defined ?? fallback;
        const value = source === undefined ? null : expand(source, depth + 1);
        if (defined === undefined && value !== null) {
          const params = { name, value: SECRET_NAME.test(`${property.key} ${name}`) ? '[hidden]' : value };
          assumptions.set(name, toFinding('placeholder-default', 'notice', property, params));
        }
        return value;
      });
    };
    const value = property.value?.includes('${') ? expand(property.value, 0) : property.value;
    return { ...property, value: value?.trim() ?? null, assumptions: [...assumptions.values()] };
  };
  return new Map(
    [...merged]
      .filter(([key]) => key.startsWith('spring.'))
      .map(([key, property]) => [key, resolve(property)]),
  );
}

/** Replaces each outermost `${name}` or `${name:fallback}`. Returns null if `lookUp` does, or if one is not closed. */
function replacePlaceholders(
  text: string,
  lookUp: (name: string, fallback: string | undefined) => string | null,
): string | null {
  let result = '';
  let position = 0;
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(/\$?\{|\}/g)) {
    if (depth === 0 && token !== '${') continue;
    if (depth === 0) {
      result += text.slice(position, index);
      position = index + token.length;
    }
    depth += token === '}' ? -1 : 1;
    if (depth > 0) continue;
    const [, name = '', fallback] = /^([^:]*)(?::(.*))?$/s.exec(text.slice(position, index)) ?? [];
    const value = name.includes('${') ? null : lookUp(name, fallback);
    if (value === null) return null;
    result += value;
    position = index + 1;
  }
  return depth === 0 ? result + text.slice(position) : null;
}

function activateProfiles(base: Properties, chosen: string | undefined) {
  const assumptions: ConfigFinding[] = [];
  const read = (key: string): readonly string[] => {
    const property = base.get(key);
    if (property?.value === null)
      assumptions.push(toFinding('spring-profile-unresolved', 'warning', property));
    for (const assumption of property?.assumptions ?? []) assumptions.push(assumption);
    return splitList(property?.value);
  };
  const explicit = [
    ...read('spring.profiles.include'),
    ...(chosen === undefined ? read('spring.profiles.active') : splitList(chosen)),
  ];
  const names = explicit.length > 0 ? explicit : read('spring.profiles.default');
  const active = new Set(names.length > 0 ? names : ['default']);
  // Iterating a set also visits the members added meanwhile, which expands nested groups and ends on cycles.
  for (const name of active) for (const member of read(GROUP_PREFIX + name)) active.add(member);
  return { active, assumptions };
}

/** Reports the keys that Spring Boot rejects, and those that depend on something outside the file. */
function lintDocument(document: Properties): readonly ConfigFinding[] {
  const report = (code: ConfigFinding['code'], severity: ConfigFinding['severity'], key: string) =>
    document.has(key) ? [toFinding(code, severity, document.get(key))] : [];
  const misplaced = findCondition(document) === undefined ? [] : ACTIVATING_KEYS;
  return [
    ...report('spring-legacy-profiles', 'warning', LEGACY_ON_PROFILE),
    ...misplaced.flatMap((key) => report('spring-profile-misplaced', 'warning', key)),
    ...report('spring-cloud-platform', 'notice', ON_PLATFORM),
    ...report('spring-import', 'notice', 'spring.config.import'),
  ];
}

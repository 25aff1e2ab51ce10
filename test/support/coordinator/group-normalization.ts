/** Normalises group responses and records so that different runs can be compared. */

export type Json = string | number | boolean | null | readonly Json[] | { readonly [key: string]: Json };

const SORT_KEYS: { readonly [list: string]: string } = {
  members: 'memberId',
  topicPartitions: 'topicId',
  topics: 'name',
  subscribedTopicNames: '',
  partitions: '',
};

/** Returns all error messages, keyed by a path such as `groups[0].errorMessage`. */
export function collectErrorMessages(value: unknown, path = ''): { [path: string]: string } {
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return {};
  const found: { [path: string]: string } = {};
  for (const [key, inner] of Object.entries(value)) {
    const where = Array.isArray(value) ? `${path}[${key}]` : path === '' ? key : `${path}.${key}`;
    if (key === 'errorMessage' && typeof inner === 'string') found[where] = inner;
    else Object.assign(found, collectErrorMessages(inner, where));
  }
  return found;
}

/** Recursively sorts the lists whose order depends on hash map iteration. */
export function sortUnorderedLists(value: Json, key = ''): Json {
  if (Array.isArray(value)) {
    const elements = value.map((element) => sortUnorderedLists(element as Json));
    const by = SORT_KEYS[key];
    return by === undefined ? elements : elements.sort((a, b) => (sortKey(a, by) < sortKey(b, by) ? -1 : 1));
  }
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [name, sortUnorderedLists(inner, name)]),
  );
}

function sortKey(value: Json, by: string): string {
  return by === '' || typeof value !== 'object'
    ? JSON.stringify(value)
    : JSON.stringify((value as { [key: string]: Json })[by]);
}

/** Keeps only the fields of `value` that `model` has, because a given response version omits some fields. */
export function project(value: Json, model: Json): Json {
  if (Array.isArray(value)) {
    const models = model as readonly Json[];
    return value.map((element, i) => project(element as Json, models[i] ?? models[0] ?? null));
  }
  if (typeof value !== 'object' || value === null || typeof model !== 'object' || model === null)
    return value;
  const known = Object.keys(model);
  const entries = Object.entries(value).filter(([name]) => known.includes(name));
  return Object.fromEntries(
    entries.map(([name, inner]) => [name, project(inner, (model as { [key: string]: Json })[name] ?? null)]),
  );
}

/** Replaces `value` with the prefix and its order of first appearance, starting at 1. */
export function toPlaceholder(prefix: string, seen: string[], value: string): string {
  if (!seen.includes(value)) seen.push(value);
  return `${prefix}${seen.indexOf(value) + 1}`;
}

const GENERATED_IDS = [
  ['topicId', /"topicId":"([\w-]{22})"/g],
  ['metadataHash', /"metadataHash":(-?\d{2,})/g],
  ['uuid', /([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/g],
  ['memberId', /"(?:memberId|leader)":"([\w-]{22})"/g],
] as const;

/** Replaces generated IDs, timestamps and opaque bytes in dump lines with stable placeholders. */
export function normalizeDumpLines(lines: readonly string[]): string[] {
  const seen = new Map<string, string[]>(GENERATED_IDS.map(([kind]) => [kind, []]));
  return lines.map((line) => {
    const numberedLine = GENERATED_IDS.reduce(
      (text, [kind, pattern]) =>
        text.replaceAll(pattern, (all, id: string) =>
          all.replace(id, toPlaceholder(`${kind}#`, seen.get(kind) ?? [], id)),
        ),
      line,
    );
    return numberedLine
      .replaceAll(
        /"(assignmentTimestamp|timestamp|currentStateTimestamp|commitTimestamp|version)":\d{3,}/g,
        '"$1":now',
      )
      .replaceAll(/"(metadata|subscription|assignment)":"[^"]*"/g, '"$1":"…"');
  });
}

/** Returns the record type and tombstone flag of each dump line, sorted. */
export function listRecordTypes(lines: readonly string[]): string[] {
  const kinds = lines.map((line) => `${/"type":"(\d+)"/.exec(line)?.[1]} ${line.endsWith('<DELETE>')}`);
  return kinds.sort();
}

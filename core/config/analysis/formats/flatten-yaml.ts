import { isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments } from 'yaml';

/** A property of a Spring configuration file. `value` is null if the text alone does not determine it. */
export interface SpringProperty {
  readonly key: string;
  readonly value: string | null;
  readonly line: number;
}

/** Flattens each YAML document to dotted keys, as Spring Boot does. Returns no documents if the text is not valid YAML. */
export function flattenYaml(text: string): readonly (readonly SpringProperty[])[] {
  const lineCounter = new LineCounter();
  const documents = parseAllDocuments(text, { lineCounter, schema: 'failsafe', prettyErrors: false });
  if (documents.some(({ errors }) => errors.length > 0)) return [];
  const flatten = (node: unknown, key: string, line: number): readonly SpringProperty[] => {
    if (isAlias(node)) return [{ key, value: null, line }];
    if (isSeq(node)) return node.items.flatMap((item, index) => flatten(item, `${key}[${index}]`, line));
    if (!isMap(node)) return [{ key, value: String(node ?? ''), line }];
    return node.items.flatMap(({ key: name, value }) =>
      flatten(
        value,
        key === '' ? String(name) : `${key}.${name}`,
        isScalar(name) ? lineCounter.linePos(name.range?.[0] ?? 0).line : line,
      ),
    );
  };
  return documents.map(({ contents }) => flatten(contents, '', 1));
}

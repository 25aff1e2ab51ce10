/** The values of `{x}` and `{n}` in a record template. */
export type RecordName = { readonly letter: string; readonly number: number };

/** Replaces every `{x}` and `{n}` in a text of a record template. */
export function fillPlaceholders(text: string, { letter, number }: RecordName): string {
  return text.replaceAll('{x}', letter).replaceAll('{n}', String(number));
}

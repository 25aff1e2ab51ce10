/** Shown for a value that the run has not recorded yet. */
const UNKNOWN = '…';

/** Replaces each `{name}` in a scenario text with the value recorded during the run. */
export function fillPlaceholders(
  template: string,
  values: { readonly [name: string]: number | string },
): string {
  return template.replace(/\{([a-zA-Z0-9]+)\}/g, (_, name: string) => String(values[name] ?? UNKNOWN));
}

/**
 * Joins the first `countMax` names with commas and counts the rest, as in `a, b (+3)`. The result has no words, so it can be
 * a parameter of a message in any language.
 *
 * @param total The length of the whole list, if `names` is only its start.
 */
export function joinFirst(names: readonly string[], countMax: number, total = names.length): string {
  const shown = names.slice(0, countMax);
  const rest = total - shown.length;
  return `${shown.join(', ')}${rest > 0 ? ` (+${rest.toLocaleString('en-US')})` : ''}`;
}

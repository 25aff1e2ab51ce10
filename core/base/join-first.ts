/** Joins the first `countMax` names with commas, and appends an ellipsis if there are more. */
export function joinFirst(names: readonly string[], countMax: number): string {
  return `${names.slice(0, countMax).join(', ')}${names.length > countMax ? ', …' : ''}`;
}

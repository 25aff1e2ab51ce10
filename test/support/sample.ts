/**
 * Returns the cases of an enumeration that the running tier has time for, evenly spread. The full tier, and a test runner that is started
 * directly, get all of them.
 *
 * @param counts The number of cases for `npm test`, and the least number for CI.
 */
export function sample<Case>(
  cases: readonly Case[],
  counts: { readonly quick?: number; readonly long: number },
): readonly Case[] {
  const tier = process.env['TEST_TIER'];
  const count = (tier === 'quick' || tier === 'long' ? counts[tier] : undefined) ?? cases.length;
  const isChosen = (index: number, limit = 0) => (index * limit) % cases.length < limit;
  // A larger tier must also run every case of a smaller one.
  return cases.filter((_, index) => isChosen(index, count) || isChosen(index, counts.quick));
}

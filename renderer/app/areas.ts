/** The application's areas, in the order of the navigation rail and the number shortcuts. */
export const AREAS = [
  'lab',
  'logs',
  'transactions',
  'scenarios',
  'experiments',
  'doctor',
  'snapshots',
  'groups',
  'requests',
  'settings',
] as const;

export type Area = (typeof AREAS)[number];

/** Returns the digit key that opens an area. The tenth area has 0, as on the keyboard. */
export function getAreaKey(area: Area): string {
  return String((AREAS.indexOf(area) + 1) % 10);
}

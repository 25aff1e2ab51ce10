/** The application's areas, in the order of the navigation rail and the number shortcuts. */
export const AREAS = [
  'lab',
  'logs',
  'transactions',
  'groups',
  'requests',
  'scenarios',
  'experiments',
  'doctor',
  'snapshots',
  'settings',
] as const;

export type Area = (typeof AREAS)[number];

/** The areas that show the inspector only while something is selected. */
export const WIDE_AREAS: readonly Area[] = ['groups', 'requests', 'doctor', 'settings'];

/** The areas that keep reading a lesson's temporary cluster after the user leaves the lesson. */
export const RUN_SOURCE_AREAS: readonly Area[] = [
  'logs',
  'transactions',
  'groups',
  'requests',
  'snapshots',
  'doctor',
];

/** The areas that show only the present. */
export const PRESENT_AREAS: readonly Area[] = ['experiments', 'doctor', 'snapshots', 'settings'];

/** Returns the digit key that opens an area. The tenth area has 0, as on the keyboard. */
export function getAreaKey(area: Area): string {
  return String((AREAS.indexOf(area) + 1) % 10);
}

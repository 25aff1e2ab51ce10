/** The application's areas, in the order of the navigation rail and the number shortcuts. */
export const AREAS = [
  'lab',
  'logs',
  'transactions',
  'scenarios',
  'experiments',
  'doctor',
  'snapshots',
] as const;

export type Area = (typeof AREAS)[number];

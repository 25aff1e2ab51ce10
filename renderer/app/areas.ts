/** The application's areas, in the order of the navigation rail and the number shortcuts. */
export const AREAS = [
  'theatre',
  'logs',
  'transactions',
  'scenarios',
  'experiments',
  'doctor',
  'evidence',
] as const;

export type Area = (typeof AREAS)[number];

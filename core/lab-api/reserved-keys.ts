/** The properties of a producer that the lab sets itself. */
export const RESERVED_KEYS: readonly string[] = [
  'bootstrap.servers',
  'client.id',
  'transactional.id',
  'transaction.timeout.ms',
];

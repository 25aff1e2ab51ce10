/**
 * Topic name validation.
 * @see Kafka's `Topic`
 */

const NAME_LENGTH_MAX = 249;

/** Returns Kafka's error message for an invalid topic name, or undefined if the name is valid. */
export function validateTopicName(name: string): string | undefined {
  const reason = detectInvalidTopic(name);
  return reason === undefined ? undefined : `Topic name is invalid: ${reason}`;
}

function detectInvalidTopic(name: string): string | undefined {
  if (name === '') return 'the empty string is not allowed';
  if (name === '.' || name === '..') return `'${name}' is not allowed`;
  if (name.length > NAME_LENGTH_MAX) {
    return `the length of '${name}' is longer than the max allowed length ${NAME_LENGTH_MAX}`;
  }
  if (!/^[a-zA-Z0-9._-]+$/.test(name)) {
    return `'${name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'`;
  }
  return undefined;
}

/** Returns whether two names differ only in `.` and `_`, which would give them the same metric names. */
export function namesCollide(a: string, b: string): boolean {
  return a.replaceAll('.', '_') === b.replaceAll('.', '_');
}

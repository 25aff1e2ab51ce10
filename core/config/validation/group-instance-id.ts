import type { ClientProfile } from '../client/client-profile.ts';
import { ConfigException } from '../definition/config-exception.ts';

const KEY = 'group.instance.id';
const MAX_LENGTH = 249;

/**
 * Validates `group.instance.id`.
 * @throws {ConfigException} With the client profile's message, if the ID is invalid.
 * @see Kafka's `JoinGroupRequest.validateGroupInstanceId`
 */
export function checkGroupInstanceId(
  id: string | null,
  profile: ClientProfile,
  { isWrapped }: { readonly isWrapped: boolean } = { isWrapped: false },
): void {
  if (id === null) return;
  const message = profile === '2.x' ? findErrorBefore3(id) : findErrorSince3(id);
  if (message === undefined) return;
  throw new ConfigException(message, KEY, {
    javaClass: 'org.apache.kafka.common.errors.InvalidConfigurationException',
    isWrapped,
  });
}

function findErrorSince3(id: string): string | undefined {
  const reason = findInvalidReason(id);
  return reason === undefined ? undefined : `Group instance id is invalid: ${reason}`;
}

function findInvalidReason(id: string): string | undefined {
  if (id === '') return 'the empty string is not allowed';
  if (id === '.' || id === '..') return `'${id}' is not allowed`;
  if (id.length > MAX_LENGTH)
    return `the length of '${id}' is longer than the max allowed length ${MAX_LENGTH}`;
  if (/^[a-zA-Z0-9._-]+$/.test(id)) return undefined;
  return `'${id}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'`;
}

function findErrorBefore3(id: string): string | undefined {
  if (id === '') return 'Group instance id must be non-empty string';
  if (id === '.' || id === '..') return 'Group instance id cannot be "." or ".."';
  if (id.length > MAX_LENGTH) return `Group instance id can't be longer than ${MAX_LENGTH} characters: ${id}`;
  if (/^[a-zA-Z0-9._-]+$/.test(id)) return undefined;
  return `Group instance id "${id}" is illegal, it contains a character other than ASCII alphanumerics, '.', '_' and '-'`;
}

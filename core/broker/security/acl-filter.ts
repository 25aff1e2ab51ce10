import type { ErrorName } from '#core/protocol/errors.ts';

/** The error returned for every ACL request, because this broker has no authorizer. */
export const NO_AUTHORIZER: ErrorName = 'SECURITY_DISABLED';

/**
 * The enum codes of an ACL filter. 0 means UNKNOWN, which clients must not send.
 * @see Kafka's `DescribeAclsRequest`
 */
export interface AclFilter {
  readonly resourceTypeFilter: number;
  readonly patternTypeFilter: number;
  readonly operation: number;
  readonly permissionType: number;
}

/** Returns whether all enum codes of the filter are known. Kafka closes the connection otherwise. */
export function isValidAclFilter(filter: AclFilter): boolean {
  const { resourceTypeFilter, patternTypeFilter, operation, permissionType } = filter;
  return (
    isKnownCode(resourceTypeFilter, RESOURCE_TYPE_MAX) &&
    isKnownCode(patternTypeFilter, PATTERN_TYPE_MAX) &&
    isKnownCode(operation, OPERATION_MAX) &&
    isKnownCode(permissionType, PERMISSION_TYPE_MAX)
  );
}

// Highest codes of Kafka's ResourceType, PatternType, AclOperation and AclPermissionType.
const RESOURCE_TYPE_MAX = 7;
const PATTERN_TYPE_MAX = 4;
const OPERATION_MAX = 15;
const PERMISSION_TYPE_MAX = 3;

function isKnownCode(value: number, max: number): boolean {
  return value >= 1 && value <= max;
}

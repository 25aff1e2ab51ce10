import type { ErrorName } from '#core/protocol/errors.ts';

/**
 * Maps PRODUCER_FENCED to INVALID_PRODUCER_EPOCH for request versions below `since`, which do not support it (KIP-588).
 */
export function downgradeFencedError(since: number, version: number, error: ErrorName): ErrorName {
  return error === 'PRODUCER_FENCED' && version < since ? 'INVALID_PRODUCER_EPOCH' : error;
}

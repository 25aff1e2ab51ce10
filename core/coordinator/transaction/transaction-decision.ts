import type { ErrorName } from '#core/protocol/errors.ts';
import type { TransactionMetadata } from './transaction-metadata.ts';

/** Returns a new producer ID, or undefined if none is currently available. */
export type AllocateProducerId = () => number | undefined;

/**
 * The coordinator's decision on a request: append a state transition, reject the request, or succeed without a write
 * because the requested state is already reached.
 */
export type TransactionDecision =
  | { readonly kind: 'write'; readonly next: TransactionMetadata }
  | { readonly kind: 'reject'; readonly error: Exclude<ErrorName, 'NONE'> }
  | { readonly kind: 'accept' };

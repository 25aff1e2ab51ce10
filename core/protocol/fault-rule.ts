/** The serialisable fault rule that scenarios, the window and `broker --faults` share. See docs/faults.md. */

import * as v from 'valibot';
import { APIS } from './api-registry.ts';
import { ERRORS, type ErrorName } from './errors.ts';

/** The values of `match.api`. */
export const FAULT_APIS = APIS.map(({ name }) => name);
/** The APIs of a write, in the order of a transaction. */
export const WRITE_APIS: readonly string[] = [
  'InitProducerId',
  'AddPartitionsToTxn',
  'Produce',
  'AddOffsetsToTxn',
  'TxnOffsetCommit',
  'EndTxn',
  'WriteTxnMarkers',
];
/** The values of `action.error`. */
export const FAULT_ERRORS = Object.keys(ERRORS).filter((name) => name !== 'NONE') as ErrorName[];
/** The inclusive ranges of the numeric fields. */
export const FAULT_RANGES = {
  delayMs: { min: 1, max: 600_000 },
  n: { min: 1, max: 1_000_000 },
  probability: { min: 0, max: 1 },
  seed: { min: 0, max: 2 ** 32 - 1 },
};

/**
 * Creates an object schema that rejects unknown fields: a misspelled condition would otherwise match every
 * request.
 */
function objectSchema<Entries extends v.ObjectEntries>(entries: Entries) {
  return v.strictObject(entries, ({ expected }) => {
    if (expected === 'never') return `unknown field; expected ${Object.keys(entries).join(', ')}`;
    return expected === 'Object' ? 'must be an object' : 'is required';
  });
}

function rangeSchema(field: keyof typeof FAULT_RANGES) {
  const { min, max } = FAULT_RANGES[field];
  const message = `must be a number from ${min} to ${max}`;
  return v.pipe(v.number(message), v.minValue(min, message), v.maxValue(max, message));
}

const name = v.optional(v.pipe(v.string(), v.maxLength(32_767)));
const phase = v.optional(v.picklist(['request', 'response']));

const MATCH = objectSchema({
  api: v.optional(
    v.picklist(FAULT_APIS, ({ received }) => `unknown API ${received}; use a name such as "Produce"`),
  ),
  clientId: name,
  topic: name,
  transactionalId: name,
  /** True matches only requests from other brokers, false only requests from clients. */
  fromBroker: v.optional(v.boolean('must be true or false')),
});

/** The schema of a rule in a fault file. */
export const FILE_FAULT_RULE = objectSchema({
  // Reject arrays explicitly, because valibot would accept `[]` as an object with no conditions.
  match: v.pipe(
    v.unknown(),
    v.check((value) => !Array.isArray(value), 'must be an object'),
    MATCH,
  ),
  action: v.variant('kind', [
    objectSchema({ kind: v.literal('loseRequest') }),
    objectSchema({ kind: v.literal('loseResponse') }),
    objectSchema({ kind: v.literal('hold'), phase }),
    objectSchema({ kind: v.literal('disconnect'), phase }),
    objectSchema({ kind: v.literal('delay'), delayMs: v.pipe(rangeSchema('delayMs'), v.integer()), phase }),
    objectSchema({
      kind: v.literal('error'),
      error: v.picklist(
        FAULT_ERRORS,
        ({ received }) => `unknown error ${received}; use a name such as "NOT_ENOUGH_REPLICAS"`,
      ),
      phase,
    }),
  ]),
  when: v.optional(
    v.variant('kind', [
      objectSchema({ kind: v.literal('once') }),
      objectSchema({ kind: v.literal('always') }),
      objectSchema({ kind: v.literal('nth'), n: v.pipe(rangeSchema('n'), v.integer()) }),
      objectSchema({
        kind: v.literal('probability'),
        probability: rangeSchema('probability'),
        seed: v.pipe(rangeSchema('seed'), v.integer()),
      }),
    ]),
  ),
});

/** The schema of `FaultRule`. `process` is the card of an external instance, and spares the others that share its client.id. */
export const FAULT_RULE = objectSchema({ ...FILE_FAULT_RULE.entries, process: name });

/**
 * An action on the requests that meet every condition in `match`. `when` defaults to `once`, and `phase` to
 * `request`.
 */
export type FaultRule = v.InferOutput<typeof FAULT_RULE>;

/** The point at which a fault applies: before the broker handles the request, or after. */
export type FaultPhase = 'request' | 'response';

/** A fault rule that has not been removed or reached its maximum number of uses. */
export type ActiveFault = {
  readonly id: number;
  readonly rule: FaultRule;
  readonly phase: FaultPhase;
  readonly appliedCount: number;
};

/** Returns the point at which a rule applies. */
export function getFaultPhase({ action }: FaultRule): FaultPhase {
  if (action.kind === 'loseResponse') return 'response';
  return action.kind === 'loseRequest' ? 'request' : (action.phase ?? 'request');
}

/** Returns true if a rule stays active after it has been applied. */
export function isRepeating({ when }: FaultRule): boolean {
  return when?.kind === 'always' || when?.kind === 'probability';
}

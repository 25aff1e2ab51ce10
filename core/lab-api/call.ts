import type { Json } from '#core/events/events.ts';

/** Declaration of an RPC call. The input and output types exist only for type inference. */
export interface Call<I extends Json, O extends Json> {
  readonly kind: 'command' | 'query';
  readonly inferred?: { readonly input: I; readonly output: O };
}

/** Declares a call that changes the lab's state. Commands run once and start in arrival order. */
export const command = <I extends Json, O extends Json>(): Call<I, O> => ({ kind: 'command' });
/** Declares a read-only call, which is safe to retry. */
export const query = <I extends Json, O extends Json>(): Call<I, O> => ({ kind: 'query' });

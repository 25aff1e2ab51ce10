import type { GenericSchema } from 'valibot';
import type { Json } from '#core/events/events.ts';

/** Declaration of an RPC call. */
export interface Call<Input, Output extends Json> {
  readonly kind: 'command' | 'query';
  /** The server validates every input, because a client may be outdated or untrusted. */
  readonly input: GenericSchema<unknown, Input>;
  /** Never set. It exists only for type inference. */
  readonly output?: Output;
}

const declareCall =
  (kind: 'command' | 'query') =>
  <Input extends Json>(input: GenericSchema<unknown, Input>) => ({
    returns: <Output extends Json>(): Call<Input, Output> => ({ kind, input }),
  });

/** Declares a call that changes the lab's state. Commands run once and start in arrival order. */
export const command = declareCall('command');
/** Declares a read-only call, which is safe to retry. */
export const query = declareCall('query');

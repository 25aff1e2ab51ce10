import { describe, expect, test } from 'vitest';
import { type Exchange, type InterceptAction, Interceptor, PASS } from '#core/protocol/interceptor.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';

const exchange: Exchange = {
  frame: 1,
  connection: 1,
  clientId: 'a',
  api: EndTxn,
  version: 5,
  correlationId: 7,
  requestFrame: Buffer.alloc(0),
  request: {},
  receivedAtMs: 0,
};
const DROP: InterceptAction = { kind: 'drop' };

describe('Interceptor', () => {
  test('is idle only while no hook or observer is registered', () => {
    const interceptor = new Interceptor();
    expect([interceptor.isIdle, interceptor.hasHooks]).toEqual([true, false]);
    const stopObserving = interceptor.observe(() => undefined);
    expect([interceptor.isIdle, interceptor.hasHooks]).toEqual([false, false]);
    const stopHook = interceptor.onRequest(26, () => PASS);
    expect(interceptor.hasHooks).toBe(true);
    stopHook();
    stopObserving();
    expect([interceptor.isIdle, interceptor.hasHooks]).toEqual([true, false]);
  });

  test('runs matching hooks in order and returns the first action other than pass', () => {
    const interceptor = new Interceptor();
    const called: string[] = [];
    const hook = (name: string, action: InterceptAction) => () => {
      called.push(name);
      return action;
    };
    interceptor.onRequest(0, hook('produce', DROP));
    interceptor.onRequest(undefined, hook('any', PASS));
    interceptor.onRequest(26, hook('endTxn', { kind: 'close' }));
    interceptor.onRequest(26, hook('later', DROP));
    expect(interceptor.interceptRequest(exchange)).toEqual({ kind: 'close' });
    expect(called).toEqual(['any', 'endTxn']);
  });

  test('waits for an asynchronous hook before running the next one', async () => {
    const interceptor = new Interceptor();
    let release = (_: InterceptAction): void => undefined;
    interceptor.onResponse(
      26,
      () =>
        new Promise((resolve) => {
          release = resolve;
        }),
    );
    interceptor.onResponse(26, () => DROP);
    const action = interceptor.interceptResponse(exchange, {});
    expect(action).toBeInstanceOf(Promise);
    release(PASS);
    expect(await action).toEqual(DROP);
  });
});

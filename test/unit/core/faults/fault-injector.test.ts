import fs from 'node:fs';
import path from 'pathe';
import { expect, onTestFinished, test } from 'vitest';
import { readFaultRules } from '#core/cli/read-fault-rules.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { FaultInjector } from '#core/faults/fault-injector.ts';
import { HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import { Interceptor, PASS } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

const RULE: FaultRule = { match: {}, action: { kind: 'loseRequest' } };
const EXCHANGE = {
  connection: 1,
  clientId: 'app',
  api: Produce,
  version: 13,
  correlationId: 1,
  requestFrame: Buffer.alloc(1),
  receivedAtMs: 0,
  request: { transactionalId: 'pay', topicData: [{ name: '', topicId: 'id', partitionData: [] }] },
};

function sendRequests(rule: Partial<FaultRule>, length: number) {
  const interceptor = new Interceptor();
  const faults = new FaultInjector({
    interceptor,
    bus: new EventBus(new SimClock()),
    topics: { findName: () => 'orders' },
  });
  faults.add({ ...RULE, ...rule });
  const actions = Array.from({ length }, (_, frame) => interceptor.interceptRequest({ ...EXCHANGE, frame }));
  return {
    faults,
    interceptor,
    actions,
    affected: actions.flatMap((action, index) => (action === PASS ? [] : index + 1)),
  };
}

test.each<[Partial<FaultRule>, number[]]>([
  [{ match: { api: 'Produce', clientId: 'app', topic: 'orders', transactionalId: 'pay' } }, [1]],
  [{ match: { api: 'Fetch' } }, []],
  [{ match: { clientId: 'other' } }, []],
  [{ match: { topic: 'other' } }, []],
  [{ match: { transactionalId: 'other' } }, []],
  [{ match: { fromBroker: true } }, []],
  [{ when: { kind: 'nth', n: 2 } }, [2]],
  [{ when: { kind: 'always' } }, [1, 2, 3]],
])('applies %j to requests %j', (rule, expected) => {
  expect(sendRequests(rule, 3).affected).toEqual(expected);
});

test('selects the same share of requests for the same seed', () => {
  const select = (seed: number) =>
    sendRequests({ when: { kind: 'probability', probability: 0.2, seed } }, 1000).affected;
  expect(select(1).length / 1000).toBeCloseTo(0.2, 1);
  expect(select(1)).toEqual(select(1));
  expect(select(1)).not.toEqual(select(2));
});

test('drops the oldest held request beyond the limit, and all of them when cleared', async () => {
  const { faults, interceptor, actions } = sendRequests(
    { action: { kind: 'hold' }, when: { kind: 'always' } },
    101,
  );
  expect([await actions[0], faults.held.length]).toEqual([{ kind: 'close' }, 100]);
  faults.clear();
  expect([await actions[100], interceptor.hasHooks]).toEqual([{ kind: 'close' }, false]);
});

test('holds the Fetch responses to followers until the rule is removed', async () => {
  const { faults, interceptor } = sendRequests(HOLD_REPLICATION, 0);
  const respond = (clientId: string) =>
    interceptor.interceptResponse({ ...EXCHANGE, api: Fetch, frame: 1, clientId }, {});
  expect(respond('app')).toBe(PASS);
  const action = respond('broker-2-fetcher');
  expect(faults.held).toHaveLength(1);
  faults.remove(1);
  expect(await action).toEqual({ kind: 'delay', delayMs: 0 });
});

test.each([
  [{ match: { client: 'a' } }, 'match.client: unknown field'],
  [{ match: [] }, 'match: must be an object'],
  [{ match: { api: 'produce' } }, 'match.api: unknown API "produce"'],
  [{ action: { kind: 'explode' } }, 'action.kind:'],
  [{ action: { kind: 'delay' } }, 'action.delayMs: is required'],
  [{ action: { kind: 'error', error: 'NONE' } }, 'action.error: unknown error'],
  [{ when: { kind: 'nth', n: 0 } }, 'when.n: must be a number from 1'],
  [{ times: 2 }, 'times: unknown field'],
])('names the invalid field of %j in a rules file', async (fields, message) => {
  const directory = createTestDirectory();
  onTestFinished(() => removeRecursively(directory));
  const file = path.join(directory, 'faults.json');
  fs.writeFileSync(file, JSON.stringify([RULE, { ...RULE, ...fields }]));
  await expect(readFaultRules(file)).rejects.toThrow(`rule 2: ${message}`);
});

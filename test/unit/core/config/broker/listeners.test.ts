import { expect, test } from 'vitest';
import { parseListeners } from '#core/config/broker/listeners.ts';

test('binds only 127.0.0.1 by default (INV-13)', () => {
  expect(parseListeners({}, 1)).toEqual([{ host: '127.0.0.1', port: 1 }]);
});

test('keeps 127.0.0.1 next to an IPv6 listener and skips the controller', () => {
  const advertised = { host: 'proxy', port: 3 };
  const settings = {
    listeners: 'PLAINTEXT://[::1]:1, CONTROLLER://:2',
    'advertised.listeners': 'plaintext://proxy:3',
  };
  expect(parseListeners(settings, 1)).toEqual([
    { host: '127.0.0.1', port: 1, advertised },
    { host: '::1', port: 1, advertised },
  ]);
});

test('does not bind 127.0.0.1 again if a wildcard covers it', () => {
  expect(parseListeners({ listeners: 'A://:1' }, 1)).toEqual([{ host: '0.0.0.0', port: 1 }]);
});

test.each([
  [{ listeners: 'localhost:1' }, 'expected NAME://host:port'],
  [{ listeners: 'SASL_SSL://:1' }, 'only PLAINTEXT'],
  [{ listeners: 'A://:1', 'listener.security.protocol.map': 'A:SSL' }, 'only PLAINTEXT'],
  [{ listeners: 'A://:1,A://:2' }, 'different name'],
  [{ 'advertised.listeners': 'A://host:1' }, 'add a listener named A'],
  [{ 'advertised.listeners': 'PLAINTEXT://0.0.0.0:1' }, 'clients can connect to'],
])('rejects %j', (settings, reason) => {
  expect(() => parseListeners(settings, 1)).toThrow(reason);
});

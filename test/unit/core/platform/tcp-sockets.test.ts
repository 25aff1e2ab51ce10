import { expect, it } from 'vitest';
import { isFromOtherUser } from '#core/platform/node/tcp-sockets.ts';

const OWN_USER = process.getuid?.() ?? 0;
const SERVER = { localPort: 80, remotePort: 5000, isListening: false, userId: OWN_USER, inode: '1' };
const createClient = (userId: number) => ({ ...SERVER, localPort: 5000, remotePort: 80, userId });

it.each([
  ['this user', [SERVER, createClient(OWN_USER)], false],
  ['root', [SERVER, createClient(0)], false],
  ['another user', [SERVER, createClient(OWN_USER + 1)], true],
  ['a client that is not listed', [SERVER], true],
  ['a system that lists no sockets', [], false],
])('classifies a connection from %s', (_title, sockets, expected) => {
  expect(isFromOtherUser(SERVER, sockets)).toBe(expected);
});

import { expect, test } from 'vitest';
import { parseLsof, parseNetstat } from '#core/platform/node/socket-owners.ts';

const CONNECTIONS = [
  { localPort: 9092, remotePort: 50123, osPid: 71 },
  { localPort: 50124, remotePort: 9092, osPid: 830 },
];

test('reads connections, but not listeners, from lsof', () => {
  const lines = [
    'p71',
    'f20',
    'n*:9092',
    'f21',
    'n127.0.0.1:9092->127.0.0.1:50123',
    'p830',
    'f5',
    'n[::1]:50124->[::1]:9092',
  ];
  expect(parseLsof(lines.join('\n'))).toEqual(CONNECTIONS);
});

test('reads open connections from a translated netstat', () => {
  const lines = [
    '  프로토콜  로컬 주소          외부 주소          상태           PID',
    '  TCP    127.0.0.1:9092     127.0.0.1:50123    ESTABLISHED    71',
    '  TCP    127.0.0.1:50001    127.0.0.1:9092     TIME_WAIT      0',
    '  TCP    [::1]:50124        [::1]:9092         HERGESTELLT    830',
  ];
  expect(parseNetstat(lines.join('\r\n'))).toEqual(CONNECTIONS);
});

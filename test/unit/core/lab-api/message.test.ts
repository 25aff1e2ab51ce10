import { describe, expect, test } from 'vitest';
import { parseMessage } from '#core/lab-api/message.ts';

describe('parsing English text into a message', () => {
  test('extracts the key and parameters, and drops the byte position', () => {
    expect(parseMessage('needs 4096 bytes, 80 remain (byte 61)', 'damage')).toEqual({
      key: 'lab.decode.needs',
      params: { size: '4096', remain: '80' },
    });
  });

  test('parses the reason as a nested message', () => {
    expect(parseMessage('x.fence was not opened: ../evil would lie outside of the pack.', 'failure')).toEqual(
      {
        key: 'lab.fail.notOpenedPack',
        params: {
          name: 'x.fence',
          reason: { key: 'lab.pack.nameOutside', params: { name: '../evil' } },
        },
      },
    );
  });

  test('chooses the template with the most literal text when several match', () => {
    expect(
      parseMessage(
        '/tmp/x does not exist. Give a log directory, a partition directory or a file of one.',
        'failure',
      ).key,
    ).toBe('lab.fail.missingPathGive');
  });

  test('keeps text that matches no template unchanged', () => {
    expect(parseMessage('Snapshot is corrupt (CRC is no longer valid).', 'side')).toEqual({
      key: 'lab.words',
      params: { words: 'Snapshot is corrupt (CRC is no longer valid).' },
    });
  });

  test('parses the cause of an unreadable file as a nested message', () => {
    const denied = 'permission is denied; read it as its owner, or change its permissions';
    const reason = { key: 'lab.unreadable.denied', params: {} };
    expect(parseMessage(`it cannot be read: ${denied}`, 'side')).toEqual({
      key: 'lab.side.cannotRead',
      params: { reason },
    });
    expect(parseMessage(`/data/orders-0 cannot be read: ${denied}`, 'failure')).toEqual({
      key: 'lab.fail.cannotRead',
      params: { path: '/data/orders-0', reason },
    });
  });
});

import { describe, expect, test } from 'vitest';
import { ByteReader, DecodeError } from '#core/protocol/byte-reader.ts';
import { ByteWriter } from '#core/protocol/byte-writer.ts';
import {
  hasFlexibleResponseHeader,
  readHeaderTags,
  readRequestHeader,
  readResponseHeaderTags,
  writeRequestHeader,
  writeResponseHeader,
} from '#core/protocol/headers.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';

function encodeRequestHeader(version: number, clientId: string | null, api = Produce): string {
  const writer = new ByteWriter();
  writeRequestHeader(writer, api as typeof Produce, { apiVersion: version, correlationId: 7, clientId });
  return writer.toBuffer().toString('hex');
}

function encodeResponseHeader(api: typeof Produce | typeof ApiVersions, version: number): string {
  const writer = new ByteWriter();
  writeResponseHeader(writer, api as typeof Produce, version, 7);
  return writer.toBuffer().toString('hex');
}

function reader(hex: string): ByteReader {
  return new ByteReader(Buffer.from(hex, 'hex'));
}

describe('request headers', () => {
  test('always use an int16 client ID length, and add tagged fields in flexible versions', () => {
    expect(encodeRequestHeader(8, 'me')).toBe('000000080000000700026d65');
    expect(encodeRequestHeader(9, 'me')).toBe('000000090000000700026d6500');
    expect(encodeRequestHeader(8, 'm\ud800')).toBe('000000080000000700026d3f');
    expect(encodeRequestHeader(9, null)).toBe('0000000900000007ffff00');
  });

  test('are decoded with a present or null client ID', () => {
    const r = reader('001200030000002a0003616263');
    expect(readRequestHeader(r)).toEqual({ apiKey: 18, apiVersion: 3, correlationId: 42, clientId: 'abc' });
    expect(readRequestHeader(reader('001200030000002affff')).clientId).toBeNull();
    // Kafka treats any negative length as null.
    expect(readRequestHeader(reader('001200030000002afffe')).clientId).toBeNull();
    expect(() => readRequestHeader(reader('001200030000002a000461'))).toThrow(DecodeError);
  });

  test('skip unknown tagged fields', () => {
    const r = reader('0205021122070033');
    readHeaderTags(r);
    expect(r.uint8()).toBe(0x33);
    expect(() => readHeaderTags(reader('ffffffff0f'))).toThrow(DecodeError);
    expect(() => readHeaderTags(reader('010510'))).toThrow(DecodeError);
  });
});

describe('response headers', () => {
  test('have tagged fields in flexible versions', () => {
    expect(encodeResponseHeader(Produce, 8)).toBe('00000007');
    expect(encodeResponseHeader(Produce, 9)).toBe('0000000700');
    const r = reader('0001');
    readResponseHeaderTags(r, Produce as never, 9);
    expect(r.offset).toBe(1);
  });

  test('never have tagged fields for ApiVersions, so that any client can parse them', () => {
    for (const version of [0, 3, 4]) {
      expect(encodeResponseHeader(ApiVersions, version)).toBe('00000007');
      expect(hasFlexibleResponseHeader(ApiVersions as never, version)).toBe(false);
    }
  });
});

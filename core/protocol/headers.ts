/**
 * Request and response headers.
 *
 * Request v1: apiKey, apiVersion, correlationId, clientId. Flexible versions use v2, which adds tagged fields.
 * Response v0: correlationId. Flexible versions use v1, which adds tagged fields. ApiVersions always uses v0, so that a
 * client can parse it before version negotiation.
 */
import { replaceLoneSurrogates } from '#core/base/utf8.ts';
import type { ByteReader } from './byte-reader.ts';
import type { ByteWriter } from './byte-writer.ts';
import type { ApiDefinition } from './schema/api.ts';
import { isFlexible } from './schema/codec.ts';

const API_VERSIONS_KEY = 18;

export interface RequestHeader {
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string | null;
}

/** Reads the fields common to all request header versions. For flexible versions, call `readHeaderTags` next. */
export function readRequestHeader(reader: ByteReader): RequestHeader {
  const apiKey = reader.int16();
  const apiVersion = reader.int16();
  const correlationId = reader.int32();
  const length = reader.int16();
  // Kafka treats any negative length as null.
  return { apiKey, apiVersion, correlationId, clientId: length < 0 ? null : reader.text(length) };
}

/** Skips a header's tagged fields. Kafka does not define any. */
export function readHeaderTags(reader: ByteReader): void {
  for (let count = reader.unsignedVarint(); count > 0; count--) {
    reader.unsignedVarint();
    reader.skip(reader.unsignedVarint());
  }
}

/** Writes a request header in the version that the API version requires. */
export function writeRequestHeader(
  writer: ByteWriter,
  api: ApiDefinition,
  header: Omit<RequestHeader, 'apiKey'>,
): void {
  writer.int16(api.key);
  writer.int16(header.apiVersion);
  writer.int32(header.correlationId);
  if (header.clientId === null) {
    writer.int16(-1);
  } else {
    const clientId = replaceLoneSurrogates(header.clientId);
    const size = Buffer.byteLength(clientId);
    writer.int16(size);
    writer.text(clientId, size);
  }
  if (isFlexible(api, header.apiVersion)) writer.unsignedVarint(0);
}

/** Returns true if the response header of this API version has tagged fields. */
export function hasFlexibleResponseHeader(api: ApiDefinition, version: number): boolean {
  return api.key !== API_VERSIONS_KEY && isFlexible(api, version);
}

/** Writes a response header in the version that the API version requires. */
export function writeResponseHeader(
  writer: ByteWriter,
  api: ApiDefinition,
  version: number,
  correlationId: number,
): void {
  writer.int32(correlationId);
  if (hasFlexibleResponseHeader(api, version)) writer.unsignedVarint(0);
}

/** Reads the rest of a response header whose correlation id has been read. */
export function readResponseHeaderTags(reader: ByteReader, api: ApiDefinition, version: number): void {
  if (hasFlexibleResponseHeader(api, version)) readHeaderTags(reader);
}

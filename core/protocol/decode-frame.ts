import { ByteReader } from './byte-reader.ts';
import { readHeaderTags, readRequestHeader, readResponseHeaderTags } from './headers.ts';
import type { ApiDefinition } from './schema/api.ts';
import { isFlexible, requestCodec, responseCodec } from './schema/codec.ts';
import type { Shape } from './schema/field.ts';

/** Bounds the memory of a decoded frame, which may come from a log snapshot. */
const ELEMENTS_MAX = 250_000;

function createReader(bytes: Buffer): ByteReader {
  const reader = new ByteReader(bytes);
  reader.elementsLeft = ELEMENTS_MAX;
  return reader;
}

/** Decodes the body of a captured request. */
export function decodeRequestFrame<Req extends Shape, Res extends Shape>(
  api: ApiDefinition<Req, Res>,
  version: number,
  bytes: Buffer,
) {
  const reader = createReader(bytes);
  readRequestHeader(reader);
  if (isFlexible(api, version)) readHeaderTags(reader);
  return requestCodec(api, version).read(reader);
}

/** Decodes the body of a captured response. */
export function decodeResponseFrame<Req extends Shape, Res extends Shape>(
  api: ApiDefinition<Req, Res>,
  version: number,
  bytes: Buffer,
) {
  const reader = createReader(bytes);
  reader.int32();
  readResponseHeaderTags(reader, api, version);
  return responseCodec(api, version).read(reader);
}

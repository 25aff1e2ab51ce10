/**
 * Encodes and decodes messages and stored records. Codecs are compiled on first use and cached by schema and version.
 */
import { ByteReader } from '../byte-reader.ts';
import { ByteWriter } from '../byte-writer.ts';
import { decodeMessage } from '../decode-messages.ts';
import type { ApiDefinition, EncodableStored, StoredData, StoredDefinition } from './api.ts';
import type { Codec } from './compile.ts';
import { compileStruct } from './compile.ts';
import type { DecodedShape, EncodableShape, Shape } from './field.ts';

const cache = new WeakMap<Shape, Map<number, Codec>>();

function getOrCompileCodec(shape: Shape, version: number, flexible: boolean): Codec {
  const byVersion = cache.getOrInsertComputed(shape, () => new Map());
  return byVersion.getOrInsertComputed(version, () => compileStruct(shape, version, flexible));
}

/** Returns true if this version uses compact lengths and tagged fields. */
export function isFlexible(api: { readonly flexibleSince: number | undefined }, version: number): boolean {
  return api.flexibleSince !== undefined && version >= api.flexibleSince;
}

/** Returns the request codec for an API version. */
export function requestCodec<Req extends Shape, Res extends Shape>(
  api: ApiDefinition<Req, Res>,
  version: number,
): Codec<DecodedShape<Req>, EncodableShape<Req>> {
  return getOrCompileCodec(api.request, version, isFlexible(api, version)) as Codec<
    DecodedShape<Req>,
    EncodableShape<Req>
  >;
}

/** Returns the response codec for an API version. */
export function responseCodec<Req extends Shape, Res extends Shape>(
  api: ApiDefinition<Req, Res>,
  version: number,
): Codec<DecodedShape<Res>, EncodableShape<Res>> {
  return getOrCompileCodec(api.response, version, isFlexible(api, version)) as Codec<
    DecodedShape<Res>,
    EncodableShape<Res>
  >;
}

/** Serialises a stored record as an int16 version followed by the body. */
export function encodeStored<D extends StoredDefinition>(
  definition: D,
  version: number,
  value: EncodableStored<D>,
): Buffer {
  const writer = new ByteWriter();
  writer.int16(version);
  getOrCompileCodec(definition.shape, version, isFlexible(definition, version)).write(writer, value);
  return writer.toBuffer();
}

/**
 * Decodes a stored record and its version.
 * @throws {DecodeError} If the record is malformed or the version is unsupported.
 */
export function decodeStored<D extends StoredDefinition>(
  definition: D,
  bytes: Buffer,
): { readonly version: number; readonly value: StoredData<D> } {
  const reader = new ByteReader(bytes);
  const version = reader.int16();
  return { version, value: readStored(definition, version, reader) };
}

/**
 * Reads the body of a stored record whose version the caller has already read.
 * @throws {DecodeError} If the body is malformed or the version is unsupported.
 */
export function readStored<D extends StoredDefinition>(
  definition: D,
  version: number,
  reader: ByteReader,
): StoredData<D> {
  if (version < definition.versions[0] || version > definition.versions[1]) {
    reader.fail(decodeMessage('lab.decode.version', { name: definition.name, version }));
  }
  return getOrCompileCodec(definition.shape, version, isFlexible(definition, version)).read(
    reader,
  ) as StoredData<D>;
}

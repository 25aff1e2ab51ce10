/** Input schemas for the snapshot, comparison and transaction trace calls. */
import {
  array,
  type GenericSchema,
  literal,
  maxLength,
  minLength,
  null_,
  nullable,
  object,
  optional,
  picklist,
  pipe,
  string,
  unknown,
  variant,
} from 'valibot';
import type { Json } from '#core/events/events.ts';
import { integerBetween, OFFSET_MAX, partitionNumber, topic, transactionalId } from './common-schemas.ts';
import type { InputOf } from './contract.ts';
import type { snapshotContract } from './snapshot-contract.ts';
import { SNAPSHOT_ARCHIVE_PARTS } from './views/snapshot-views.ts';

type SnapshotCallName = keyof typeof snapshotContract;

/** 256 KiB as base64. */
const CHUNK_CHARACTERS_MAX = 349_528;
const LIST_MAX = 10_000;

const path = pipe(string(), minLength(1), maxLength(4096));
const name = pipe(string(), minLength(1), maxLength(64));
const job = { job: name };
const archiveRef = { pack: name };
const target = { path: nullable(path) };
const selection = {
  topics: pipe(array(topic), maxLength(LIST_MAX)),
  transactionalIds: pipe(array(transactionalId), maxLength(LIST_MAX)),
  fromMs: nullable(integerBetween(0, OFFSET_MAX)),
  toMs: nullable(integerBetween(0, OFFSET_MAX)),
  parts: optional(pipe(array(picklist(SNAPSHOT_ARCHIVE_PARTS)), maxLength(SNAPSHOT_ARCHIVE_PARTS.length))),
};
const json = unknown() as unknown as GenericSchema<unknown, Json>;
const snapshot = variant('kind', [
  object({ kind: literal('lab') }),
  object({ kind: literal('path'), path }),
  object({ kind: literal('pack'), ...archiveRef }),
]);

export const SNAPSHOT_INPUTS: { readonly [N in SnapshotCallName]: GenericSchema<unknown, InputOf<N>> } = {
  'evidence.plan': object({ ...selection, ...target }),
  'evidence.export': object({
    ...selection,
    ...target,
    ...job,
    scenario: nullable(
      object({
        id: pipe(string(), maxLength(200)),
        definition: json,
        verdicts: pipe(array(json), maxLength(LIST_MAX)),
      }),
    ),
  }),
  'evidence.save': object({
    topic,
    partition: partitionNumber,
    opened: optional(name),
    ...target,
    ...job,
    part: variant('kind', [
      object({ kind: literal('partition') }),
      object({ kind: literal('segment'), baseOffset: integerBetween(0, OFFSET_MAX) }),
      object({
        kind: literal('records'),
        format: picklist(['csv', 'json']),
        fromOffset: integerBetween(0, OFFSET_MAX),
        toOffset: nullable(integerBetween(0, OFFSET_MAX)),
      }),
    ]),
  }),
  'evidence.cancel': object(job),
  'evidence.fetch': object({ download: name, position: integerBetween(0, OFFSET_MAX) }),
  'evidence.fetched': object({ download: name }),
  'evidence.receive': object({
    name: pipe(string(), minLength(1), maxLength(255)),
    sizeBytes: integerBetween(0, OFFSET_MAX),
  }),
  'evidence.receivePiece': object({
    upload: name,
    position: integerBetween(0, OFFSET_MAX),
    base64: pipe(string(), maxLength(CHUNK_CHARACTERS_MAX)),
  }),
  'evidence.open': object({ ...job, path: nullable(path), upload: nullable(name) }),
  'evidence.packs': null_(),
  'evidence.close': object(archiveRef),
  'evidence.timeline': object({ ...archiveRef, sinceSeq: integerBetween(0, OFFSET_MAX) }),
  'evidence.frameBytes': object({
    ...archiveRef,
    frame: integerBetween(1, OFFSET_MAX),
    side: picklist(['request', 'response']),
  }),
  'evidence.compare': object({ ...job, a: snapshot, b: snapshot }),
  'xray.read': object({
    ...job,
    source: snapshot,
    target: variant('kind', [
      object({
        kind: literal('record'),
        topic,
        partition: partitionNumber,
        offset: integerBetween(0, OFFSET_MAX),
      }),
      object({
        kind: literal('transaction'),
        transactionalId,
        producerId: integerBetween(0, OFFSET_MAX),
        epoch: integerBetween(0, 32_767),
      }),
    ]),
  }),
};

import type { Message } from '#core/base/message.ts';
import type { StartUpEffect } from './startup-messages.ts';

/** The reason why part of a file cannot be read. The values appear in `--json` output. */
export type CorruptionKind =
  /** The batch is truncated by the end of the file. */
  | 'cut'
  | 'length'
  /** Neither the magic nor the length is plausible. */
  | 'garbage'
  | 'magic'
  | 'crc'
  | 'records'
  /** Valid for Kafka, but the decompressed batch exceeds the inspector's memory limit. */
  | 'too-large'
  | 'zeros'
  /** The base offset is out of order. */
  | 'order'
  /** Offsets below the base offset of the segment, or so far above that its indexes cannot hold them. */
  | 'below-segment'
  | 'outside-segment'
  | 'missing-segment'
  /** A problem in an auxiliary file, such as an index or a producer snapshot. */
  | 'side-file'
  /** The file or directory cannot be read at all, or not after `position`. */
  | 'unreadable'
  /** A partition directory without a `.log` file. */
  | 'no-log';

/** A corrupt region. Positions are byte positions in the file. */
export type CorruptionView = {
  readonly file: string;
  /** Base offset of the segment, or −1 if the file belongs to none. */
  readonly segment: number;
  readonly kind: CorruptionKind;
  /** Byte position of the corrupt batch, which is also the end of the valid data before it. */
  readonly position: number;
  /** Position of the invalid byte. */
  readonly at: number;
  readonly expected: string;
  readonly found: string;
  /** A description in English. */
  readonly reason: string;
  /** Translatable forms of `expected` and `found`. `expected` is null for auxiliary files such as indexes. */
  readonly messages: { readonly expected: Message | null; readonly found: Message };
  /** Start of the next valid batch, or null. */
  readonly nextPosition: number | null;
  readonly nextOffset: number | null;
  /** The effect on a Kafka broker that starts after a clean shutdown. */
  readonly cleanStart: StartUpEffect;
  readonly uncleanStart: StartUpEffect;
};

import type { TopicPartition } from '#core/base/topic-partition.ts';

/** A record, marker or rejected write that can be selected in a drawing. */
export type RecordTarget =
  | (TopicPartition & {
      readonly kind: 'batch';
      readonly baseOffset: number;
      /** Offset of the selected record, or the base offset of a marker. */
      readonly offset: number;
    })
  | (TopicPartition & { readonly kind: 'rejectedWrite'; readonly id: number });

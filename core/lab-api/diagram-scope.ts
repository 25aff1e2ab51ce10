import { array, type InferOutput, maxLength, nullable, object, pipe, readonly, string } from 'valibot';
import { integerBetween, OFFSET_MAX, presentSourceRef, topic } from './common-schemas.ts';

/** The schema of `DiagramScope`. */
export const diagramScope = object({
  ...presentSourceRef,
  /** Empty selects every client. */
  clientIds: pipe(array(string()), maxLength(100), readonly()),
  /** Empty selects every topic that the clients use. */
  topics: pipe(array(topic), maxLength(100), readonly()),
  /** The sequence number of the last event to include, or null for the latest. */
  untilSeq: nullable(integerBetween(0, OFFSET_MAX)),
});

/** The recorded events from which a diagram is drawn. */
export type DiagramScope = Readonly<InferOutput<typeof diagramScope>>;

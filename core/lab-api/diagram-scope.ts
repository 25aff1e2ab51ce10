import { array, type InferOutput, maxLength, object, optional, pipe, readonly, string } from 'valibot';
import { sourceRef, topic } from './common-schemas.ts';

/** The schema of `DiagramScope`. */
export const diagramScope = object({
  ...sourceRef,
  /** Empty selects every client. */
  clientIds: pipe(array(string()), maxLength(100), readonly()),
  /** A process ID. It selects one card's external instances, instead of all those that have these client IDs. */
  process: optional(string()),
  /** Empty selects every topic that the clients use. */
  topics: pipe(array(topic), maxLength(100), readonly()),
});

/** The part of a source's history from which a diagram is drawn. */
export type DiagramScope = Readonly<InferOutput<typeof diagramScope>>;

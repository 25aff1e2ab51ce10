import * as v from 'valibot';
import { list, metadata, name, oneOf, optional, struct } from '#core/events/event-fields.ts';
import { integerBetween, OFFSET_MAX } from './common-schemas.ts';
import { FIGURE_NAMES_MAX, STORY_LIMITS } from './views/story-limits.ts';

/** Version 0.7.0 and earlier did not record the start of a run. */
const start = metadata(v.optional(integerBetween(0, OFFSET_MAX), 0));

/** The schema of `RecordedRun`. */
export const RECORDED_RUN = struct({
  id: name,
  topics: list(name, FIGURE_NAMES_MAX),
  sinceSeq: start,
  startedAtMs: start,
  endSeq: optional(metadata(integerBetween(0, OFFSET_MAX))),
  diagram: optional(oneOf('system', 'producer', 'replicas')),
  processIds: optional(list(name, FIGURE_NAMES_MAX)),
  title: optional(metadata(v.pipe(v.string(), v.maxLength(STORY_LIMITS.title)))),
  description: optional(metadata(v.pipe(v.string(), v.maxLength(STORY_LIMITS.text)))),
});

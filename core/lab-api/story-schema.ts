/** The schemas of a story. They validate calls and log snapshots alike, and declare which fields hold record contents. */
import * as v from 'valibot';
import {
  type Field,
  integer,
  list,
  metadata,
  name,
  oneOf,
  optional,
  preview,
  struct,
} from '#core/events/event-fields.ts';
import { integerBetween, OFFSET_MAX, partitionNumber } from './common-schemas.ts';
import { FIGURE_DIAGRAMS, type FigureSpec, STORY_LIMITS } from './views/story-views.ts';

const PANELS_MAX = 4;
const NAMES_MAX = 100;

const position = metadata(integerBetween(0, OFFSET_MAX));
const title = v.pipe(v.string(), v.maxLength(STORY_LIMITS.title));

/** The schema of `FigureSpec`. */
export const FIGURE: Field<FigureSpec> = struct({
  diagram: oneOf(...FIGURE_DIAGRAMS),
  panels: list(
    struct({
      title: optional(metadata(v.object({ en: title, ko: title }))),
      clientIds: list(name, NAMES_MAX),
      topics: list(name, NAMES_MAX),
      partition: optional(metadata(partitionNumber)),
      at: optional(position),
    }),
    PANELS_MAX,
  ),
  transactionalId: optional(name),
  incoming: optional(struct({ writer: name, epoch: integer, keys: list(preview, NAMES_MAX) })),
});

/** The schemas of a story. They validate calls and log snapshots alike, and declare which fields hold record contents. */

import * as v from 'valibot';
import {
  decimal,
  type Field,
  flag,
  integer,
  list,
  metadata,
  name,
  oneOf,
  optional,
  preview,
  struct,
  time,
} from '#core/events/event-fields.ts';
import { integerBetween, OFFSET_MAX, partitionNumber } from './common-schemas.ts';
import { DISK_FIGURE } from './disk-schema.ts';
import { RESULT_FIGURE } from './experiment/result-figure.ts';
import { KEPT_QUESTIONS_MAX, WHAT_IF } from './experiment/what-if.ts';
import { RECORDED_RUN } from './recorded-run-schema.ts';
import { DEMO_TEXT } from './texts/demo-text.ts';
import type { DemoSentence, DemoSituation } from './views/demo-views.ts';
import { CONDITION_NAMES, MOMENT_NAMES } from './views/moment-views.ts';
import { FIGURE_NAMES_MAX, STORY_LIMITS } from './views/story-limits.ts';
import {
  FIGURE_DIAGRAMS,
  FIGURE_LAYERS,
  type FigureSpec,
  ROW_STATES,
  RUN_ORIGINS,
  STORY_SUBJECTS,
  type Story,
  type StoryStep,
  selectSteps,
} from './views/story-views.ts';

const PANELS_MAX = 4;
const TABLES_MAX = 4;
const TABLE_ROWS_MAX = 8;
const PROGRAMS_MAX = 8;
const VALUES_MAX = 100;
const SENTENCES_MAX = 20;

const position = metadata(integerBetween(0, OFFSET_MAX));
const title = v.pipe(v.string(), v.maxLength(STORY_LIMITS.title));
const text = v.pipe(v.string(), v.maxLength(STORY_LIMITS.text));
const label = optional(metadata(v.object({ en: title, ko: title })));
const table = struct({ name, rows: list(struct({ id: name, state: oneOf(...ROW_STATES) }), TABLE_ROWS_MAX) });
const script = struct({
  afterSeq: position,
  showsState: optional(flag),
  apis: list(name, FIGURE_NAMES_MAX),
  programs: list(
    struct({ clientId: name, title: label, note: label, isFault: optional(flag) }),
    PROGRAMS_MAX,
  ),
  databases: list(
    struct({ column: oneOf('producers', 'consumers'), title: label, tables: list(table, TABLES_MAX) }),
    TABLES_MAX,
  ),
});

/** The schema of `FigureSpec`. */
export const FIGURE: Field<FigureSpec> = struct({
  diagram: oneOf(...FIGURE_DIAGRAMS),
  panels: list(
    struct({
      title: label,
      clientIds: list(name, FIGURE_NAMES_MAX),
      process: optional(name),
      topics: list(name, FIGURE_NAMES_MAX),
      partition: optional(metadata(partitionNumber)),
      partitions: optional(list(name, FIGURE_NAMES_MAX)),
      at: optional(position),
    }),
    PANELS_MAX,
  ),
  omits: optional(list(oneOf(...FIGURE_LAYERS), FIGURE_LAYERS.length)),
  atMs: optional(time),
  transactionalId: optional(name),
  tables: optional(list(struct({ name, rows: list(name, TABLE_ROWS_MAX) }), TABLES_MAX)),
  namedProcess: optional(name),
  script: optional(script),
  disk: optional(DISK_FIGURE),
  results: optional(RESULT_FIGURE),
  incoming: optional(struct({ writer: name, epoch: integer, keys: list(preview, FIGURE_NAMES_MAX) })),
});

const demoKey = <Name extends string>(prefix: string) =>
  v.custom<Name>((key) => typeof key === 'string' && Object.hasOwn(DEMO_TEXT, `${prefix}.${key}`));
/** Names and numbers, never record contents. */
const values = v.pipe(v.record(v.string(), v.union([name, decimal])), v.maxEntries(VALUES_MAX));
/** The fields of `MomentText`. */
export const MOMENT_TEXT = { name: v.picklist(MOMENT_NAMES), values };
const filledText = v.object({ headline: text, body: text });
const narration = v.variant('kind', [
  v.object({
    kind: v.literal('demo'),
    situation: demoKey<DemoSituation>('demo.headline'),
    sentences: v.pipe(
      v.array(v.string()),
      v.maxLength(SENTENCES_MAX),
      // Files from version 0.5.0 name this sentence, which no longer exists.
      v.filterItems((key) => key !== 'groupRejectsZombie'),
      v.array(demoKey<DemoSentence>('demo.sentence')),
      v.readonly(),
    ),
    values,
  }),
  v.object({
    kind: v.literal('moment'),
    ...MOMENT_TEXT,
    condition: v.nullable(v.object({ name: v.picklist(CONDITION_NAMES), values })),
  }),
  v.object({ kind: v.literal('text'), en: filledText, ko: filledText }),
]);

/** The schema of `StoryStep`. */
export const STORY_STEP: Field<StoryStep> = struct({
  seq: position,
  narration: metadata(narration),
  figure: FIGURE,
  isOutsideRecipe: optional(flag),
});

/** The fields of `StoryText`. An export keeps them as their author wrote them. */
export const STORY_TEXT = {
  title: metadata(title),
  description: metadata(text),
  notes: list(
    metadata(
      v.union([
        v.object({ text, seq: position, isStepLost: v.optional(v.boolean()) }),
        v.object({
          text,
          topic: name,
          partition: partitionNumber,
          offset: position,
          sinceSeq: v.optional(position),
          endSeq: v.optional(position),
        }),
      ]),
    ),
    STORY_LIMITS.notes,
  ),
  questions: optional(list(metadata(WHAT_IF), KEPT_QUESTIONS_MAX)),
};

/** The schema of `Draft`. */
export const DRAFT = v.object({ ...STORY_TEXT, key: text, editedAtMs: integer, isExported: flag });

/** The schema of `RunOrigin`. */
export const RUN_ORIGIN = v.object({ kind: v.picklist(RUN_ORIGINS), title, change: title });

const story: Field<Story> = struct({
  ...STORY_TEXT,
  subject: oneOf(...STORY_SUBJECTS),
  steps: list(STORY_STEP, STORY_LIMITS.steps),
  isPartial: flag,
  hasDefaultTitle: optional(flag),
  recipes: optional(list(RECORDED_RUN, STORY_LIMITS.steps)),
  origin: optional(metadata(RUN_ORIGIN)),
});

/** The schema of `Story`. Redaction omits a result step, because its text quotes records. */
export const STORY: Field<Story> = {
  ...story,
  toExported: (value, scope) =>
    story.toExported(scope.redactor ? selectSteps(value, ({ figure }) => !figure.results) : value, scope),
};

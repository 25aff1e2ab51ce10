/** View types for stories. One story serves the presenter view, a reopened log snapshot and an exported page. */

import type { ResultFigure } from '../experiment/result-figure.ts';
import type { KillTable, WhatIf } from '../experiment/what-if.ts';
import type { RecordedRun } from '../recorded-run.ts';
import type { DeliveryView } from './delivery-views.ts';
import {
  type DemoNarration,
  type DemoSentence,
  type DemoSituation,
  type DemoView,
  toTextParams,
} from './demo-views.ts';
import type { DiskFigure } from './disk-views.ts';
import type { LaneView, ProcessView, TransactionView } from './lab-views.ts';
import type { MomentNarration, NarrationValues } from './moment-views.ts';
import type { ProducerDiagramView } from './producer-diagram-views.ts';
import type { ReplicaDiagramView } from './replica-views.ts';
import type { Bilingual } from './scenario-text.ts';
import type { SequenceView } from './sequence-views.ts';
import type { SystemMessage, SystemView } from './system-views.ts';

/** The parts of a lab that a story can be about. */
export const STORY_SUBJECTS = ['demo', 'sandbox', 'lesson'] as const;
export type StorySubject = (typeof STORY_SUBJECTS)[number];

/** The text of a step as data, never markup. `formatCaption` turns it into sentences. */
export type Narration =
  | {
      readonly kind: 'demo';
      readonly situation: DemoSituation;
      readonly sentences: readonly DemoSentence[];
      /** The observed fields of `DemoValues`. */
      readonly values: NarrationValues;
    }
  | MomentNarration
  /** A lesson's text. It is stored filled in, so that a file outlives changes to the course. A What if answer is never stored. */
  | ({ readonly kind: 'text'; readonly isAnswer?: true } & Bilingual<{
      readonly headline: string;
      readonly body: string;
    }>);

/** The diagrams that a step can show. `fencing` is the demo's: the producers of one ID, their coordinator and the lanes. */
export const FIGURE_DIAGRAMS = [
  'system',
  'fencing',
  'lanes',
  'sequence',
  'producer',
  'buffer',
  'replicas',
  'disk',
  'delivery',
] as const;

/** The details that a figure can leave out, so that a lesson draws only what it has explained. */
export const FIGURE_LAYERS = [
  'consumers',
  'logEnd',
  'partitioner',
  'linger',
  'buffer',
  'producerIds',
  'lag',
  'outcome',
  'elr',
  'rejections',
  'clients',
  'laneDetails',
  'transactionCoordinator',
  'groupCoordinator',
  'errorCodes',
  'times',
  'exchangeDetails',
] as const;
export type FigureLayer = (typeof FIGURE_LAYERS)[number];

/** The part of a history that one panel of a figure draws. */
export type FigurePanel = {
  readonly title?: Bilingual<string> | undefined;
  /** Empty selects every client. `system` also draws the other clients of the topics. */
  readonly clientIds: readonly string[];
  /** The ID of the process whose card or lifeline the panel is about. By default, it is that of the first client ID. */
  readonly process?: string | undefined;
  /** Empty selects every topic. `replicas` draws the first. */
  readonly topics: readonly string[];
  /** The only partition to draw. By default `replicas` draws partition 0, and lanes are drawn for all. */
  readonly partition?: number | undefined;
  /** For lanes: the names of the only partitions to draw, such as `orders-0`. */
  readonly partitions?: readonly string[] | undefined;
  /** Replaces the step's position, in the log snapshots of earlier lessons, whose compared panels ran in turn. */
  readonly at?: number | undefined;
};

/** A batch that a producer is about to send. */
export type PendingBatch = {
  /** The process label. */
  readonly writer: string;
  readonly epoch: number;
  readonly keys: readonly (string | null)[];
};

/** The states of a row. Any but `stored` is drawn as a fault. A `missing` or `rolledBack` row is not in its table. */
export const ROW_STATES = ['stored', 'duplicate', 'unexpected', 'missing', 'rolledBack'] as const;

/** A row of a lesson's table. */
export type FigureRow = { readonly id: string; readonly state: (typeof ROW_STATES)[number] };

/** The tables that a lesson keeps itself, drawn below the clients of a column. */
export type FigureDatabase = {
  readonly column: 'producers' | 'consumers';
  /** Replaces the word "Database". */
  readonly title?: Bilingual<string> | undefined;
  readonly tables: readonly { readonly name: string; readonly rows: readonly FigureRow[] }[];
};

/** The facts about a client's program that only the script which drives it has. */
export type FigureProgram = {
  readonly clientId: string;
  /** Replaces a name such as "Producer A". */
  readonly title?: Bilingual<string> | undefined;
  /** Its latest action, or the exception that it got. */
  readonly note?: Bilingual<string> | undefined;
  readonly isFault?: boolean | undefined;
};

/** The additions of a lesson to a system view, which then opens every card and draws only the step's own messages. */
export type FigureScript = {
  /** The position at which the step began. */
  readonly afterSeq: number;
  /** The requests to a coordinator that are drawn, such as Heartbeat. Empty selects those that change an epoch or fail. */
  readonly apis: readonly string[];
  readonly programs: readonly FigureProgram[];
  readonly databases: readonly FigureDatabase[];
  /** Adds the coordinator's records, the partitions' producer states and any waiting message, as while stepping. */
  readonly showsState?: boolean | undefined;
};

/** A description of a step's figure, from which `story.scene` builds a `Scene`. */
export type FigureSpec = {
  readonly diagram: (typeof FIGURE_DIAGRAMS)[number];
  /** Empty for a step that has only text. */
  readonly panels: readonly FigurePanel[];
  readonly omits?: readonly FigureLayer[] | undefined;
  /** The time of the step (epoch ms). By default that of the event at its position, which a filtered export may not contain. */
  readonly atMs?: number | undefined;
  /** For `fencing` and `lanes`: the ID whose producers and coordinator are drawn. */
  readonly transactionalId?: string | undefined;
  readonly incoming?: PendingBatch | undefined;
  /** For `lanes`, in the log snapshots of version 0.3.0: a lesson's tables, with the ID of each row. */
  readonly tables?: readonly { readonly name: string; readonly rows: readonly string[] }[] | undefined;
  /** For `system`: the process that the headline names, or empty for none. By default it is the panel's process. */
  readonly namedProcess?: string | undefined;
  /** For `system`, in a lesson. */
  readonly script?: FigureScript | undefined;
  /** For `disk`: the files that it draws. */
  readonly disk?: DiskFigure | undefined;
  /** For `delivery`: the results that it draws instead of its panels, which only name their topic. */
  readonly results?: ResultFigure | undefined;
};

/** One narrated position of a history. */
export type StoryStep = {
  readonly seq: number;
  readonly narration: Narration;
  readonly figure: FigureSpec;
  /** Whether it draws a recipe's topic, but is about another client or follows the recipe's end. */
  readonly isOutsideRecipe?: boolean | undefined;
};

/** The positions at which a name means one topic: after `sinceSeq`, up to `endSeq`. Each is set only if another topic has had the name. */
export type TopicSpan = { readonly sinceSeq?: number | undefined; readonly endSeq?: number | undefined };

/** The record that a note is about. */
export type RecordPin = TopicSpan & {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
};

/** The position or record to which a note is pinned. If a saved run lacks the position, the note is on its next step, or else on its last. */
export type NotePin = { readonly seq: number; readonly isStepLost?: boolean | undefined } | RecordPin;

/** An author's remark. */
export type Note = { readonly text: string } & NotePin;

/** The parts of a story that its author writes. Each may be empty. */
export type StoryText = {
  readonly title: string;
  readonly description: string;
  readonly notes: readonly Note[];
  /** The questions whose answers are its last slides. */
  readonly questions?: readonly WhatIf[] | undefined;
};

/** An author's text for a source, which the lab stores until it is exported. */
export type Draft = StoryText & {
  /** Identifies the source or run, for which the window chooses it, or a `NoteTopic`. */
  readonly key: string;
  readonly editedAtMs: number;
  /** Whether a file holds all of it. */
  readonly isExported: boolean;
};

/** A topic of a running cluster. The notes on its records are one draft, whose key is derived from the topic ID. */
export type NoteTopic = TopicSpan & {
  readonly topic: string;
  readonly key: string;
  readonly isOfDemo: boolean;
};

/** The ways to run an experiment again: as it was, without some of its steps, or with a changed setting. */
export const RUN_ORIGINS = ['rehearsal', 'corrected', 'variant'] as const;

/** How a run that was played again relates to its original. */
export type RunOrigin = {
  readonly kind: (typeof RUN_ORIGINS)[number];
  /** The title that it inherited, which may be empty. */
  readonly title: string;
  /** Its changes in no particular language, such as "acks=1 (A)". Empty if it has none. */
  readonly change: string;
};

/** A narrated walk through a source's history. */
export type Story = StoryText & {
  readonly subject: StorySubject;
  /** In order of narration. */
  readonly steps: readonly StoryStep[];
  /** True if steps were left out: there were too many, their events are no longer recorded, or an export excluded them. */
  readonly isPartial: boolean;
  /** True if the title was generated instead of written by the user. An export of fewer topics drops such a title. */
  readonly hasDefaultTitle?: boolean | undefined;
  /** Oldest first. */
  readonly recipes?: readonly RecordedRun[] | undefined;
  /** Only a saved run has it, because a change can name a client that an export leaves out. */
  readonly origin?: RunOrigin | undefined;
};

type ScenePanels<View> = {
  readonly panels: readonly { readonly title?: Bilingual<string> | undefined; readonly view: View }[];
};

/** The holders of a transactional ID's epochs. */
export type SceneEpochs = {
  readonly transactionalId: string;
  /** Up to two processes with that ID, in start order. */
  readonly producers: readonly ProcessView[];
  /** The number of other processes with that ID. */
  readonly omittedProducers: number;
  /** The coordinator's state; null before the ID is initialized. */
  readonly transaction: TransactionView | null;
};

/** The maximum number of keyframes that lead to one picture. */
export const KEYFRAMES_MAX = 8;

/** The picture just before a change, and the messages that cause the change. */
export type Keyframe<Picture> = { readonly picture: Picture; readonly messages: readonly SystemMessage[] };

/** The keyframes that lead from one position to another, oldest first. */
export type Motion = {
  readonly afterSeq: number;
  readonly seq: number;
  readonly keyframes: readonly Keyframe<Scene>[];
};

/** Everything that a figure draws at one position, as plain JSON. */
export type Scene = {
  /** The time of the position (epoch ms), for countdowns. */
  readonly atMs: number;
  readonly omits?: FigureSpec['omits'];
  /** The number of partitions beyond a figure's limit of lanes. */
  readonly omittedPartitions?: number | undefined;
  readonly motion?: Motion | undefined;
} & (
  | {
      readonly diagram: 'system';
      readonly system: SystemView;
      readonly lanes: readonly LaneView[];
      /** The process ID of the open card. */
      readonly processId: string | undefined;
      /** The client that the headline names. */
      readonly namedProcess: string | undefined;
      readonly script?: FigureScript | undefined;
    }
  | (SceneEpochs & {
      readonly diagram: 'fencing';
      readonly transactionVersion: number;
      readonly lanes: readonly LaneView[];
      readonly incoming: PendingBatch | null;
    })
  | ({
      readonly diagram: 'lanes';
      readonly epochs?: SceneEpochs | undefined;
      readonly database?: FigureDatabase | undefined;
    } & ScenePanels<readonly LaneView[]>)
  | { readonly diagram: 'disk'; readonly disk: DiskFigure }
  | ({ readonly diagram: 'results' } & Pick<ResultFigure, 'panels' | 'footnote'>)
  | ({ readonly diagram: 'kills'; readonly table: KillTable } & Pick<ResultFigure, 'footnote'>)
  | ({ readonly diagram: 'delivery' } & ScenePanels<DeliveryView | null>)
  | ({ readonly diagram: 'sequence' } & ScenePanels<SequenceView>)
  | ({ readonly diagram: 'producer' | 'buffer' } & ScenePanels<ProducerDiagramView | null>)
  | ({ readonly diagram: 'replicas' } & ScenePanels<ReplicaDiagramView | null>)
);

/** Returns the key of the draft with the sandbox's title and all notes on positions, which belong to one start of the lab. */
export function toVisitDraftKey(sourceKind: string, startedAtMs: number | undefined, source = ''): string {
  return `${sourceKind} ${startedAtMs} ${source}`;
}

/** Returns the key of the draft with the title and the description of a recipe or the demo. `visitKey` is from `toVisitDraftKey`. */
export function toRunDraftKey(visitKey: string, { id, sinceSeq }: RecordedRun): string {
  return `${visitKey} ${id} ${sinceSeq}`;
}

/** Returns the key of a log snapshot's draft, which is the same wherever the file is. */
export function toArchiveDraftKey(createdAtMs: number, sizeBytes: number): string {
  return `${createdAtMs} ${sizeBytes}`;
}

/** Returns a key that is equal for two notes with the same pin. */
export function getPinKey(pin: NotePin): string {
  return 'seq' in pin ? String(pin.seq) : `${pin.topic}-${pin.partition}@${pin.offset} ${pin.endSeq}`;
}

/** Returns true if the author has written anything, also for one of the recipes. */
export function hasText({
  notes,
  questions = [],
  recipes = [],
  ...text
}: StoryText & Pick<Story, 'recipes'>): boolean {
  return (
    notes.length + questions.length > 0 ||
    [text, ...recipes].some(({ title, description }) => title || description)
  );
}

/** Returns true if a name means the topic with this span at a position, by default in the present. */
export function isInSpan({ sinceSeq = -1, endSeq = Infinity }: TopicSpan, position = Infinity): boolean {
  return sinceSeq < position && position <= endSeq;
}

/** Returns a position at which the name in a pin means its own topic. */
export function findPinPosition({ endSeq = Infinity }: RecordPin): number {
  return endSeq - 1;
}

/** Returns true if a record is in a topic of a run, and not in another topic of the same name. */
export function isNoteOfRun(pin: RecordPin, { topics, endSeq }: RecordedRun): boolean {
  return topics.includes(pin.topic) && isInSpan(pin, endSeq);
}

/** Returns the notes of a topic's draft, each with the span that the topic has in the current history. */
export function listTopicNotes(
  drafts: readonly Draft[],
  { key, sinceSeq, endSeq }: NoteTopic,
): readonly Note[] {
  const { notes = [] } = drafts.find((draft) => draft.key === key) ?? {};
  return notes.map((note) => ({ ...note, sinceSeq, endSeq }));
}

/** Returns true if deleting a draft would lose notes. */
export function hasUnexportedNotes({ notes, isExported }: Draft): boolean {
  return !isExported && notes.length > 0;
}

/** Returns the narration of a state of the demo. */
export function toDemoNarration({ situation, sentences, values }: DemoNarration): Narration {
  return { kind: 'demo', situation, sentences, values: toTextParams(values) };
}

/** Returns the figure of a state of the demo. */
export function toDemoFigure({ values, pendingKeys: keys, unfencedTopic }: DemoView): FigureSpec {
  const { topic, transactionalId, producer: writer, epoch } = values;
  if (unfencedTopic !== undefined) {
    const runs = [
      {
        title: { en: 'The same transactional.id', ko: 'transactional.id가 같을 때' },
        topics: [topic],
      },
      {
        title: { en: 'Different transactional.ids', ko: 'transactional.id가 다를 때' },
        topics: [unfencedTopic],
      },
    ];
    return { diagram: 'delivery', panels: runs.map((run) => ({ ...run, clientIds: [] })) };
  }
  return {
    diagram: 'fencing',
    panels: [{ clientIds: [], topics: [topic] }],
    transactionalId,
    ...(keys.length > 0 && epoch !== undefined && { incoming: { writer, epoch, keys } }),
  };
}

/** Returns the index of the step that is in progress at a position: the first that ends at or after it, or else the last. */
export function findStepIndex(
  { steps }: { readonly steps: readonly Pick<StoryStep, 'seq'>[] },
  at: number,
): number {
  const index = steps.findIndex(({ seq }) => seq >= at);
  return index < 0 ? steps.length - 1 : index;
}

/** Returns true if everything that a step shows is between two positions, inclusive. */
export function isStepWithin({ seq, figure }: StoryStep, first: number, last: number): boolean {
  return [seq, ...figure.panels.map(({ at }) => at ?? seq)].every((at) => first <= at && at <= last);
}

/** Returns a story with only the matching steps, marked as partial if that leaves any out. */
export function selectSteps(story: Story, matches: (step: StoryStep) => boolean): Story {
  const steps = story.steps.filter(matches);
  return { ...story, steps, isPartial: story.isPartial || steps.length < story.steps.length };
}

/** Returns a story to which no author has added anything. */
export function createStory(subject: StorySubject, steps: readonly StoryStep[], isPartial = false): Story {
  return { title: '', description: '', notes: [], subject, steps, isPartial };
}

/** View types for lessons. A lesson replays the recording of a finished scenario run step by step. */
import type { ProducerSettings } from './lab-views.ts';

/** The longest linger.ms or timeout for which a run with edited settings waits. */
export const AWAITED_DELAY_MAX_MS = 15_000;

/** Values of producer configs or lesson parameters, by name. */
export type LessonSettings = { readonly [config: string]: string };

/**
 * The diagram that a lesson draws. `lanes` and `replicas` have the sequence diagram as their second tab. `replicas` shows
 * partition 0 of each panel's first topic, with the ACKs and received records of the panel's clients.
 */
export type LessonDiagram = 'producer' | 'sequence' | 'lanes' | 'replicas' | 'none';

/** A scenario parameter's default value and its options, which are numbers or untranslated Kafka identifiers. */
export type LessonParameter = { readonly value: string; readonly options: readonly string[] };

/** The presentation of a scenario. */
export type LessonOutline = {
  readonly diagram: LessonDiagram;
  /** The steps whose text states values that the diagram does not draw. Their observed values are listed below it. */
  readonly valueSteps?: readonly string[];
  /** The producer configs that the user can edit, with the scenario's default values. An edit applies to every producer. */
  readonly settings: LessonSettings;
  /** The scenario parameters that the user can change, by their keys in `ScenarioText.parameters`. */
  readonly parameters?: { readonly [name: string]: LessonParameter };
};

/** The part of a run that one diagram shows. */
export type LessonPanel = {
  /** Key in `ScenarioText.panels`. */
  readonly id: string;
  readonly clientIds: readonly string[];
  readonly topics: readonly string[];
  /** The settings that distinguish this panel from the others. */
  readonly settings: LessonSettings;
  /** True if the panel's producer has the default configs instead of the lesson's settings. */
  readonly usesDefaults?: boolean;
  /** The steps during which this panel is the selected one. Empty for all steps. */
  readonly steps: readonly string[];
};

/** The end of a step in the recording. */
export type StepPosition = {
  readonly step: string;
  /** The panel that this position applies to, or null for every panel that has no position of its own. */
  readonly panel: string | null;
  /** Sequence number of the last event that the step shows. */
  readonly untilSeq: number;
};

/** A bar chart of one step's measurements. */
export type LessonChart = {
  /** Key in `ScenarioText.charts`. */
  readonly id: string;
  /** The step that measured it. */
  readonly step: string;
  readonly bars: readonly {
    readonly label: string;
    readonly stats: { readonly median: number; readonly min: number; readonly max: number };
  }[];
};

/** The topics and producer processes that a run created. */
export type LessonSetup = {
  readonly topics: readonly { readonly name: string; readonly partitions: number }[];
  readonly producers: readonly ProducerSettings[];
};

/** The outcomes of a run's writes to one topic. */
export type TopicTotals = {
  readonly topic: string;
  /** Stored records and batches, without markers. */
  readonly records: number;
  readonly batches: number;
  /** Stored records whose transaction has no marker yet. */
  readonly openRecords: number;
  /** Records that a leader appended and a failover or crash removed. */
  readonly truncatedRecords: number;
  readonly abortMarkers: number;
  /** Retried batches that the leader did not store again. */
  readonly deduplicated: number;
  /** Batches that the producer reported as failed. */
  readonly failed: number;
};

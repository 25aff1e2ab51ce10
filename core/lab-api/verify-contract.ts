/** The calls of the Verify area, which runs `fencepost verify` for the user. */
import {
  boolean,
  type InferOutput,
  maxLength,
  null_,
  nullable,
  object,
  optional,
  picklist,
  pipe,
  string,
  union,
} from 'valibot';
import type { Message } from '#core/base/message.ts';
import { command, query } from './call.ts';
import { sourceRef } from './common-schemas.ts';
import type { ExampleProject } from './course-outline.ts';
import type { ExportedFileView } from './views/snapshot-views.ts';
import { GUARANTEES, type VerifyReport } from './views/verify-views.ts';

/** The bundled applications. */
export const EXAMPLES = ['faulty', 'correct'] as const;

/** The kinds of application. Each consumes or takes requests, and then produces or stores. */
export const SHAPES = ['processor', 'sink', 'service', 'storingService'] as const;

/** The settings that apply to each shape, apart from those that all have. The others are kept, but not used. */
export const SHAPE_FIELDS = {
  processor: ['inputs', 'outputs', 'value', 'key', 'deadLetters'],
  sink: ['inputs', 'value', 'read', 'reset', 'key', 'deadLetters'],
  service: ['send', 'outputs'],
  storingService: ['send', 'read', 'reset'],
} as const;

const field = pipe(string(), maxLength(32_767));
const application = object({
  shape: picklist(SHAPES),
  /** A program and its arguments, with quotes around any that contain spaces. */
  command: field,
  /** The working directory. */
  directory: field,
  /** Lists of `TOPIC[:PARTITIONS]`, separated by commas or spaces. */
  inputs: field,
  outputs: field,
  deadLetters: field,
  /** Shell commands, as for the options of the same names. */
  send: field,
  read: field,
  reset: field,
  /** `HOST:PORT`, or empty. Forms that version 0.3.0 saved do not have it. */
  database: optional(field, ''),
  guarantee: picklist(GUARANTEES),
  key: field,
  value: field,
  /** More options of `fencepost verify`, quoted like `command`. */
  options: field,
});
const target = union([picklist(EXAMPLES), application]);
const reset = object({ command: field, directory: field });

/** Validates the form that the lab remembers, both as call input and when it is read from disk. */
export const SAVED_FORM = object({ application, allowedReset: nullable(reset) });

/** The user's application, as typed into the form. */
export type ApplicationSettings = InferOutput<typeof application>;
/** The application to search: a bundled one or the user's. */
export type SearchTarget = InferOutput<typeof target>;
/** A `--reset` command and the folder in which it runs. It deletes data, so the user must allow it first. */
export type ResetCommand = InferOutput<typeof reset>;
/** The form's values, and the latest reset command that the user has allowed since the launch. */
export type SavedForm = InferOutput<typeof SAVED_FORM>;

/** Returns the `TOPIC[:PARTITIONS]` entries of a list such as `ApplicationSettings.outputs`. */
export function splitTopicList(list: string): readonly string[] {
  return list.match(/[^\s,]+/g) ?? [];
}

/** The form's initial values. */
export const DEFAULT_APPLICATION: Readonly<ApplicationSettings> = {
  shape: 'processor',
  command: '',
  directory: '',
  inputs: 'orders:3',
  outputs: 'invoices:3',
  deadLetters: '',
  send: '',
  read: '',
  reset: '',
  database: '',
  guarantee: 'exactly-once',
  key: '{id}',
  value: '{"id":"{id}","amount":{n}}',
  options: '',
};

/** The settings of the examples. A few short records keep their diagrams small, and they never delay an output. */
export const EXAMPLE_APPLICATION: Readonly<ApplicationSettings> = {
  ...DEFAULT_APPLICATION,
  inputs: 'orders:1',
  outputs: 'invoices:1',
  value: '{n}',
  options: '--count 3 --settle 10',
};

const PROJECT_PROCESSOR = {
  ...DEFAULT_APPLICATION,
  command: 'java -jar target/app.jar',
  deadLetters: 'orders-dlt',
  value: '{id}',
};

/** The settings for the projects in `docs/examples`, which equal the commands in their README. */
export const PROJECT_APPLICATIONS: Readonly<Record<ExampleProject, ApplicationSettings>> = {
  'java-processor': PROJECT_PROCESSOR,
  'spring-processor': PROJECT_PROCESSOR,
  'spring-outbox': {
    ...DEFAULT_APPLICATION,
    shape: 'storingService',
    command: 'java -jar target/app.jar --server.port={port} --database={tmp}/shop.db',
    send: 'curl -sf -X PUT localhost:{port}/orders/{id}',
    read: 'sqlite3 {tmp}/shop.db "select order_id from invoices"',
  },
};

/** The latest fault search. */
export type SearchView = {
  readonly target: SearchTarget;
  /** The arguments that follow `--replay FILE`, quoted for the lab's platform. */
  readonly replayArguments: string;
  readonly state: 'running' | 'stopping' | 'ended';
  /** Null until the search has reported progress. */
  readonly report: VerifyReport | null;
  /** The reason why the search ended without a final report. */
  readonly failure: Message | null;
  readonly hasUnsavedResults: boolean;
  /** The search's log snapshots that are open, with their source IDs. */
  readonly opened: readonly { readonly snapshot: string; readonly source: string }[];
};

export const verifyContract = {
  /** Returns null before the first search. A search publishes no events, so poll while it runs. */
  'verify.describe': query(null_()).returns<SearchView | null>(),
  /** Returns null until a form has been saved. */
  'verify.readForm': query(null_()).returns<SavedForm | null>(),
  /** Stores the form's values in the data directory. */
  'verify.saveForm': command(SAVED_FORM).returns<null>(),
  /** Returns the equivalent command line, quoted for the lab's platform, and its reset command. Fails with BAD_INPUT for bad quoting. */
  'verify.preview': query(application).returns<{
    readonly commandLine: string;
    readonly reset: ResetCommand | null;
  }>(),
  /**
   * Runs the target's command, and writes the report page in `language`. Fails while a search runs, and with UNSAVED_RESULTS unless
   * those may be discarded.
   */
  'verify.start': command(
    object({ target, language: picklist(['en', 'ko']), discardsResults: boolean() }),
  ).returns<null>(),
  /** Ends the search early and keeps its results. */
  'verify.stop': command(null_()).returns<null>(),
  /** Opens a log snapshot that the report names, and returns its source ID. */
  'verify.open': command(object({ snapshot: field })).returns<string>(),
  /** Returns the last lines that a source's processes printed. */
  'verify.output': query(object(sourceRef)).returns<
    readonly { readonly processId: string; readonly text: string }[]
  >(),
  /** Writes the report and all log snapshots to a ZIP file, or to a download if `path` is null. Cancellable. */
  'verify.save': command(object({ path: nullable(field) })).returns<ExportedFileView>(),
};

/** The calls of the Verify area, which runs `fencepost verify` for the user. */
import {
  boolean,
  type InferOutput,
  maxLength,
  null_,
  nullable,
  object,
  picklist,
  pipe,
  string,
  union,
} from 'valibot';
import type { Message } from '#core/base/message.ts';
import { command, query } from './call.ts';
import { sourceRef } from './common-schemas.ts';
import type { ExportedFileView } from './views/snapshot-views.ts';
import { GUARANTEES, type VerifyReport } from './views/verify-views.ts';

/** The bundled applications. */
export const EXAMPLES = ['faulty', 'correct'] as const;

const field = pipe(string(), maxLength(32_767));
const application = object({
  /** A program and its arguments, with quotes around any that contain spaces. */
  command: field,
  /** The working directory. */
  directory: field,
  /** `TOPIC[:PARTITIONS]`. */
  input: field,
  /** Like `input`, separated by commas or spaces. */
  outputs: field,
  guarantee: picklist(GUARANTEES),
  key: field,
  value: field,
  /** More options of `fencepost verify`, quoted like `command`. */
  options: field,
});
const target = union([picklist(EXAMPLES), application]);

/** The user's application, as typed into the form. */
export type ApplicationSettings = InferOutput<typeof application>;
/** The application to search: a bundled one or the user's. */
export type SearchTarget = InferOutput<typeof target>;

/** Returns the `TOPIC[:PARTITIONS]` entries of a list such as `ApplicationSettings.outputs`. */
export function splitTopicList(list: string): readonly string[] {
  return list.match(/[^\s,]+/g) ?? [];
}

/** The form's initial values. */
export const DEFAULT_APPLICATION: Readonly<ApplicationSettings> = {
  command: '',
  directory: '',
  input: 'orders:3',
  outputs: 'invoices:3',
  guarantee: 'exactly-once',
  key: '{id}',
  value: '{"id":"{id}","amount":{n}}',
  options: '',
};

/** The settings of the examples. A few short records keep their diagrams small. */
export const EXAMPLE_APPLICATION: Readonly<ApplicationSettings> = {
  ...DEFAULT_APPLICATION,
  input: 'orders:1',
  outputs: 'invoices:1',
  value: '{n}',
  options: '--count 3',
};

/** The latest fault search. */
export type SearchView = {
  readonly target: SearchTarget;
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
  /** Runs the target's command. Fails while a search runs, and with UNSAVED_RESULTS unless those may be discarded. */
  'verify.start': command(object({ target, discardsResults: boolean() })).returns<null>(),
  /** Ends the search early and keeps its results. */
  'verify.stop': command(null_()).returns<null>(),
  /** Opens a log snapshot that the report names, and returns its source ID. */
  'verify.open': command(object({ snapshot: field })).returns<string>(),
  /** Returns the last lines that a source's processes printed. */
  'verify.output': query(object(sourceRef)).returns<
    readonly { readonly process: string; readonly text: string }[]
  >(),
  /** Writes the report and all log snapshots to a ZIP file, or to a download if `path` is null. Cancellable. */
  'verify.save': command(object({ path: nullable(field) })).returns<ExportedFileView>(),
};

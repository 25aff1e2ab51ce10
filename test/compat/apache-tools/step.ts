/** A tool invocation, or a custom action between invocations. */
import type { Cluster } from '../support/clusters.ts';

export interface Step {
  /** The tool and its arguments, as typed, without the broker's address. */
  readonly line: string;
  readonly args: readonly string[];
  readonly input: string;
  readonly transform: (text: string) => string;
  /** Whether Fencepost's output need only be a subset of Kafka's, which also covers unimplemented features. */
  readonly isSubset: boolean;
  /** An action to run instead of a tool. */
  readonly act?: (cluster: Cluster) => Promise<void>;
}

export interface StepOptions {
  /** The tool's standard input. */
  readonly input?: string;
  /** Additional normalisation for this step's output. */
  readonly transform?: (text: string) => string;
  readonly isSubset?: boolean;
}

/**
 * Creates a step from a command line, split at spaces outside single quotes. Adds `--bootstrap-server` unless the line
 * contains `{broker}`.
 */
export function step(line: string, options: StepOptions = {}): Step {
  const [tool = '', ...toolArgs] = (line.match(/(?:'[^']*'|[^ ])+/g) ?? []).map((word) =>
    word.replaceAll("'", ''),
  );
  const args = line.includes('{broker}') ? toolArgs : ['--bootstrap-server', '{broker}', ...toolArgs];
  return {
    line,
    args: [tool, ...args],
    input: options.input ?? '',
    transform: options.transform ?? ((text) => text),
    isSubset: options.isSubset ?? false,
  };
}

/** Creates a step that runs a custom action. */
export function actionStep(line: string, act: (cluster: Cluster) => Promise<void>): Step {
  return { line, args: [], input: '', transform: (text) => text, isSubset: false, act };
}

/** Removes non-deterministic values from tool output. */
import type { ToolResult } from './tool-runner.ts';

/** Applied to every output, in this order. */
const REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  // UUIDs, in Kafka's base64 form and in the standard form.
  [/performance-producer-[\w-]{22}/g, 'performance-producer-<uuid>'],
  [/(?<![\w.$-])(?!LatestCoordinatorEpoch)(?=[\w-]*[A-Z])(?=[\w-]*[a-z])[\w-]{22}(?![\w.-])/g, '<uuid>'],
  [/\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g, '<uuid>'],
  [/\b(consumer|producer|console-consumer|AdminClient|adminclient)-\d+\b/g, '$1-<n>'],
  // Unix timestamps in milliseconds, and formatted dates.
  [/\b1[6-9]\d{11}\b/g, '<time>'],
  [/\b\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d([:.,]\d{3})?Z?/g, '<time>'],
  [/tries=\d+/g, 'tries=<n>'],
  [/after \d+ attempt/g, 'after <n> attempt'],
  // The timeout message depends on the state that the call had reached.
  [/Timed out waiting for a node assignment\. Call: (\w+\(api=\w+\))/g, 'timed out: $1'],
  [/Call\(callName=(\w+\(api=\w+\)), [^\n]* attempt\(s\)/g, 'timed out: $1'],
  // Stack frames depend on thread scheduling.
  [/\n\t(at|\.\.\.) [^\n]*/g, ''],
  [/ +/g, ' '],
  [/ (?=\n|$)/g, ''],
];

/** Replaces addresses, IDs and timestamps with placeholders and collapses whitespace. */
export function normalise(text: string, bootstrap: string): string {
  let result = text.replaceAll(bootstrap, '<broker>').replaceAll(bootstrap.split(':')[1] ?? '', '<port>');
  for (const [pattern, replacement] of REPLACEMENTS) result = result.replace(pattern, replacement);
  return result;
}

/** Masks the numbers in performance tool output, except the record count at the start of a line. */
export function maskMeasurements(text: string): string {
  return text.replace(/(?<!^)(?<![\w.])\d+(\.\d+)?/gm, '<n>');
}

/** Sorts lines, for output whose order is unspecified. */
export function sortLines(text: string): string {
  return text.split('\n').sort().join('\n');
}

/** Converts a tool's exit code and output to normalised lines. */
export function toComparableLines(
  outcome: ToolResult,
  bootstrap: string,
  transform: (text: string) => string,
): string[] {
  const out = transform(normalise(outcome.out, bootstrap));
  const err = transform(normalise(outcome.err, bootstrap));
  return [
    `exit ${outcome.code}`,
    ...out.split('\n').map((line) => `out ${line}`),
    ...err.split('\n').map((line) => `err ${line}`),
  ];
}

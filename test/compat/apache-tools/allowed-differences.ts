/** Known differences from Apache Kafka's output, with their reasons. See test/compat/README.md for details. */

interface AllowedDifference {
  /** Matches the step's command line. */
  readonly step: RegExp;
  /** Matches the differing line. Defaults to any line. */
  readonly line?: RegExp;
  readonly reason: string;
}

const SINGLE_NODE = 'the default is adjusted for a single node';
const INTERNAL = 'Kafka hides this internal config';

const ALLOWED: readonly AllowedDifference[] = [
  {
    step: /^configs --describe .* --all$/,
    line: /(offsets\.topic\.replication\.factor|transaction\.state\.log\.(replication\.factor|min\.isr)|node\.id)=/,
    reason: SINGLE_NODE,
  },
  {
    step: /^configs --describe .* --all$/,
    line: /(group\.consumer\.regex\.refresh|producer\.id\.expiration\.check)\.interval\.ms=/,
    reason: INTERNAL,
  },
  {
    step: /^configs --describe .* --all$/,
    line: /group\.coordinator\.rebalance\.protocols=/,
    reason: 'no Streams groups',
  },
  {
    step: /^configs --describe .* --all$/,
    line: /queued\.max\.request\.bytes=/,
    reason: 'memory for clients is limited by default',
  },
  {
    step: /^configs --alter --broker 0 --add-config no\.such=/,
    reason: 'unknown configs may be handled differently',
  },
  { step: /^configs --describe --broker-logger /, reason: 'no broker loggers' },
  {
    step: /^features describe/,
    line: /Feature: (share|streams)\.version /,
    reason: 'no share groups, no Streams groups',
  },
];

/** Returns the unexpected differences (`left`) and the reasons for the allowed ones. */
export function filterAllowedDifferences(
  step: string,
  lines: readonly string[],
): { left: string[]; reasons: string[] } {
  const reasons = new Set<string>();
  const left = lines.filter((text) => {
    const allowance = ALLOWED.find((rule) => rule.step.test(step) && (rule.line?.test(text) ?? true));
    if (allowance !== undefined) reasons.add(allowance.reason);
    return allowance === undefined;
  });
  return { left, reasons: [...reasons] };
}

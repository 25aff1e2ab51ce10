import { compareSeverity } from '#core/lab-api/views/diagnosis-views.ts';
import type { Finding } from './rules/rule.ts';

const isEvent = ({ cause, error }: Finding) => cause !== undefined || error !== undefined;
const compareTime = (a: Finding, b: Finding) => (a.sinceMs ?? 0) - (b.sinceMs ?? 0);

/**
 * Keeps one finding of the events that a client had for one reason: the latest of the most severe. Events are listed newest first.
 * @param rank Takes precedence over severity. The finding with the highest rank is kept.
 */
export function dropRepeated(
  findings: readonly Finding[],
  rank: (finding: Finding) => number = () => 0,
): readonly Finding[] {
  const events = findings
    .filter(isEvent)
    .sort((a, b) => rank(a) - rank(b) || compareSeverity(b, a) || compareTime(a, b));
  const toKey = ({ transactionalId, client, groupId, cause, error, topic, partition }: Finding) =>
    JSON.stringify([
      transactionalId ?? client ?? groupId,
      cause ?? error,
      cause && partition === undefined ? null : [topic, partition],
    ]);
  const latest = new Map(events.map((event) => [toKey(event), event]));
  return [
    ...findings.filter((each) => !isEvent(each)),
    ...[...latest.values()].sort((a, b) => compareTime(b, a)),
  ];
}

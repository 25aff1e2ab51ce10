/** Records the output of the Java client's partition assignors. */
import { runJava } from '../support/java.ts';
import type { CaseRound } from './group-cases.ts';
import { generateGroupCases } from './group-cases.ts';

const SEED = 20261201;
const COUNT = 120;

function formatRound({ topics, members }: CaseRound): string {
  const counts = Object.entries(topics).map(([topic, count]) => `${topic}:${count}`);
  const joined = members.map(
    (member) => `${member.memberId}/${member.groupInstanceId ?? '-'}/${member.topics.join('+')}`,
  );
  return `${counts.join(',')};${joined.join(',')}`;
}

/** Returns the fixture text. Each case has two lines: the assignor with its rebalances, then Java's assignments. */
export function recordAssignments(release: string): string {
  const cases = generateGroupCases(SEED, COUNT);
  const input = cases.map(({ assignor, rounds }) => [assignor, ...rounds.map(formatRound)].join('\t'));
  const results = runJava(release, 'GroupAssignments.java', [], `${input.join('\n')}\n`)
    .trimEnd()
    .split('\n');
  if (results.length !== cases.length)
    throw new Error(`${results.length} results for ${cases.length} groups`);
  return `${input.flatMap((line, index) => [line, results[index]]).join('\n')}\n`;
}

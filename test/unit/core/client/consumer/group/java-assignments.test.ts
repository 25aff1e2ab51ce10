import fs from 'node:fs';
import { expect, test } from 'vitest';
import { type Assignment, compareStrings, resolveAssignors } from '#core/client/consumer/group/assignors.ts';

/** Inputs and Java's results for successive rebalances of a group. See test/compat/java/GroupAssignments.java. */
interface RecordedGroup {
  readonly assignor: string;
  readonly rounds: readonly string[];
  readonly expected: readonly string[];
}

function readRecorded(): readonly RecordedGroup[] {
  const lines = fs
    .readFileSync('test/fixtures/consumer-parity/assignments.tsv', 'utf8')
    .trimEnd()
    .split('\n');
  return Array.from({ length: lines.length / 2 }, (_, index) => {
    const [assignor = '', ...rounds] = (lines[index * 2] as string).split('\t');
    return { assignor, rounds, expected: (lines[index * 2 + 1] as string).split('\t') };
  });
}

/** Parses the topics and members of a rebalance. */
function parseRound(text: string) {
  const [counts = '', joined = ''] = text.split(';');
  const topics = counts.split(',').map((each): [string, number] => {
    const [topic = '', count] = each.split(':');
    return [topic, Number(count)];
  });
  const members = joined.split(',').map((each) => {
    const [memberId = '', instance = '-', subscribed = ''] = each.split('/');
    return { memberId, groupInstanceId: instance === '-' ? null : instance, topics: subscribed.split('+') };
  });
  return { topics, members };
}

/** Formats an assignment as the recorder does. */
function formatAssignment(assignment: Assignment): string {
  return [...assignment]
    .sort(([a], [b]) => compareStrings(a, b))
    .map(
      ([memberId, partitions]) =>
        `${memberId}=${partitions.map(({ topic, partition }) => `${topic}:${partition}`).sort()}`,
    )
    .join(';');
}

test.each(resolveAssignors(['range', 'roundrobin']))(
  'the $name assignor matches Java in 60 groups',
  (assignor) => {
    const groups = readRecorded().filter((group) => group.assignor === assignor.name);
    expect(groups).toHaveLength(60);
    for (const { rounds, expected } of groups) {
      const assignments = rounds
        .map(parseRound)
        .map(({ topics, members }) => assignor.assign(members, new Map(topics)));
      expect(assignments.map(formatAssignment)).toEqual(expected);
    }
  },
);

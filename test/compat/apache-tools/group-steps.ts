/** Steps that cover `kafka-consumer-groups`: offsets, and members under both group protocols. */

import { sortLines } from './normalise.ts';
import type { Step } from './step.ts';
import { step } from './step.ts';

const EMPTY_GROUP: readonly Step[] = [
  step('topics --create --topic read --partitions 2'),
  step('console-producer --topic read --reader-property parse.key=true --reader-property key.separator=:', {
    input: 'k:a\nk:b\nk:c\nk:d\nk:e\n',
  }),
  step('consumer-groups --list', { transform: sortLines }),
  step('consumer-groups --describe --group nobody'),
  step('consumer-groups --describe --group nobody --members'),
  step('consumer-groups --describe --group nobody --state'),
  step('console-consumer --topic read --group gone --from-beginning --max-messages 5', {
    transform: sortLines,
  }),
  step('consumer-groups --list', { transform: sortLines }),
  step('consumer-groups --list --state', { transform: sortLines }),
  step('consumer-groups --list --state Empty', { transform: sortLines }),
  step('consumer-groups --list --state Stable', { transform: sortLines }),
  step('consumer-groups --list --state Bogus', { transform: sortLines }),
  step('consumer-groups --list --type', { transform: sortLines }),
  step('consumer-groups --list --type classic', { transform: sortLines }),
  step('consumer-groups --list --type bogus', { transform: sortLines }),
];

/** Returns a step for each variant of `--describe`. */
function createDescribeSteps(group: string): Step[] {
  return [
    '',
    ' --offsets',
    ' --members',
    ' --members --verbose',
    ' --state',
    ' --state --verbose',
    ' --offsets --verbose',
  ].map((flags) =>
    step(`consumer-groups --describe --group ${group}${flags}`, {
      transform: sortLines,
    }),
  );
}

const RESET: readonly Step[] = [
  step('consumer-groups --group moved --topic read --reset-offsets --to-earliest --dry-run'),
  step('consumer-groups --group moved --topic read --reset-offsets --to-earliest --execute'),
  step('consumer-groups --group moved --topic read:0 --reset-offsets --to-offset 2 --execute'),
  step('consumer-groups --group moved --topic read:0,1 --reset-offsets --to-offset 900 --execute'),
  step('consumer-groups --group moved --topic read --reset-offsets --shift-by -1 --execute'),
  step('consumer-groups --group moved --topic read --reset-offsets --to-current --dry-run'),
  step('consumer-groups --group moved --all-topics --reset-offsets --to-latest --execute'),
  step('consumer-groups --group moved --all-topics --reset-offsets --to-latest --export --dry-run'),
  step('consumer-groups --group moved --topic read --reset-offsets --by-duration PT1H --execute'),
  step(
    'consumer-groups --group moved --topic read --reset-offsets --to-datetime 2020-01-01T00:00:00.000 --execute',
  ),
  step(
    'consumer-groups --group moved --topic read --reset-offsets --to-datetime 2999-01-01T00:00:00.000 --dry-run',
  ),
  step('consumer-groups --group moved --reset-offsets --from-file {file:read,1,1} --execute'),
  step('consumer-groups --group moved --topic missing --reset-offsets --to-earliest --execute'),
  step('consumer-groups --group moved --topic read:9 --reset-offsets --to-earliest --execute'),
  step('consumer-groups --group moved --topic read --reset-offsets --to-earliest'),
  step('consumer-groups --all-groups --topic read --reset-offsets --to-earliest --dry-run', {
    transform: sortLines,
  }),
  ...createDescribeSteps('moved'),
  step('consumer-groups --group moved --topic read:0 --delete-offsets'),
  step('consumer-groups --group moved --topic read:7 --delete-offsets'),
  step('consumer-groups --group moved --topic missing --delete-offsets'),
  step('consumer-groups --group nobody --topic read --delete-offsets'),
  step('consumer-groups --describe --group moved'),
  step('consumer-groups --delete --group moved'),
  step('consumer-groups --delete --group moved'),
  step('consumer-groups --describe --group moved'),
];

/** Returns steps that inspect a group with an active member, and again after it leaves. */
function createMemberSteps(group: string, protocol: 'classic' | 'consumer', extraConfig = ''): Step[] {
  return [
    step(`client-join ${group} read ${protocol}${extraConfig}`),
    ...createDescribeSteps(group),
    step('consumer-groups --list --state', { transform: sortLines }),
    step('consumer-groups --list --type', { transform: sortLines }),
    step(`consumer-groups --delete --group ${group}`),
    step(`consumer-groups --group ${group} --topic read --reset-offsets --to-earliest --execute`),
    step(`consumer-groups --group ${group} --topic read --delete-offsets`),
    step(`client-leave ${group}`),
    ...createDescribeSteps(group),
    step(`consumer-groups --delete --group ${group}`),
    step(`consumer-groups --delete --group ${group}`),
  ];
}

export const GROUP_STEPS = [
  ...EMPTY_GROUP,
  ...createDescribeSteps('gone'),
  ...RESET,
  ...createMemberSteps('classical', 'classic'),
  ...createMemberSteps('static', 'classic', ' group.instance.id=one'),
  ...createMemberSteps('modern', 'consumer'),
  ...createMemberSteps('modern-static', 'consumer', ' group.instance.id=one group.remote.assignor=range'),
  step('groups --list', { transform: sortLines }),
  step('consumer-groups --delete --all-groups', {
    transform: (text) => sortLines(text.replace(/(?:: |, )/g, '\n')),
  }),
  step('consumer-groups --list', { transform: sortLines }),
];

import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { StoryText } from '#core/lab-api/views/story-views.ts';
import { CLUSTER_FILE, EMPTY_CLUSTER_STATE, formatClusterState } from '#core/log/directory/cluster-file.ts';
import {
  createMemoryFile,
  isCoordinatorTopic,
  type LogSnapshot,
} from '#core/snapshot/source/log-snapshot.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { listRecursively } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

let harness: ArchiveHarness;
beforeEach(() => {
  harness = new ArchiveHarness();
});
afterEach(() => harness.close());

function createPartition(topic: string, partition: number, sizeBytes: number) {
  const offsets = { logStartOffset: 0, lastStableOffset: 1, highWatermark: 1, logEndOffset: 1 };
  return { topic, partition, sizeBytes, isInternal: isCoordinatorTopic(topic), ...offsets };
}

async function render(logs: Partial<LogSnapshot>, text: Partial<StoryText> = {}): Promise<string> {
  await harness.write('run.fence', {
    snapshot: {
      point: 'turn',
      clusterId: '',
      partitions: [],
      files: [],
      checks: [],
      decided: [],
      openProducers: new Map(),
      assertUnchanged: () => undefined,
      release: () => undefined,
      ...logs,
    },
    story: {
      subject: 'sandbox',
      title: '',
      description: '',
      notes: [],
      steps: [],
      isPartial: false,
      ...text,
    },
  });
  await harness.extract('run.fence');
  return String(harness.readFiles('out').get('README.md'));
}

it.each([
  ['Who fenced A? 펜싱', '# Who fenced A? 펜싱'],
  ['', '# Log snapshot'],
  [' \n', '# Log snapshot'],
  ['<b>[a](b) &lt; #', String.raw`# \<b\>\[a\](b) \&lt; \#`],
])('starts with the title %j', async (title, heading) => {
  expect((await render({}, { title })).split('\n')[0]).toBe(heading);
});

it('does not show a topic name as emphasis', async () => {
  const partitions = [createPartition('_a_.__b__', 0, 0)];
  const decided = [
    {
      transactionalId: 'id',
      producerId: 0,
      epoch: 0,
      outcome: 'committed',
      partitions: ['_a_.__b__-0'],
    } as const,
  ];
  const rows = (await render({ partitions, decided }))
    .split('\n')
    .filter((line) => line.startsWith('|') && line.includes('.'));
  expect(rows.filter((row) => row.includes(String.raw`\_a\_.\_\_b\_\_`))).toHaveLength(2);
});

it('does not let a title or a cluster ID add a command', async () => {
  const text = 'a\n```sh\nreboot\n```';
  expect(await render({ clusterId: text }, { title: text })).not.toMatch(/^reboot/m);
});

it.each([
  ['a\n```sh\nreboot\n```', ['a', '\\`\\`\\`sh', 'reboot', '\\`\\`\\`']],
  ['~~~\r\nreboot', ['\\~\\~\\~', 'reboot']],
  ['a\n\n    reboot', ['a', '', `${'\u00a0'.repeat(4)}reboot`]],
  ['-     reboot\n1.     reboot', ['\\-     reboot', '1\\.     reboot']],
  ['## With Kafka\nRun\n===', ['\\#\\# With Kafka', 'Run', '\\===']],
  ['<pre>[a](b)</pre><!--', ['\\<pre\\>\\[a\\](b)\\</pre\\>\\<!--']],
  ['a\rb\x1b[2K\u202e\u061c\u2028', [String.raw`a\\x0db\\x1b\[2K\\u202e\\u061c\\u2028`]],
])('quotes the description and the note %j as plain text', async (text, lines) => {
  const notes = [{ text, topic: 'orders', partition: 1, offset: 7 }];
  const quote = lines.map((line) => `> ${line}  \n`).join('');
  expect(await render({}, { description: text, notes })).toContain(
    `Description:\n\n${quote}\nOn orders-1, offset 7:\n\n${quote}\n## `,
  );
});

it('counts the notes that the file lacks', async () => {
  const readme = await render({}, { notes: [{ text: 'Not in the timeline', seq: 5 }] });
  expect(readme).not.toContain('Not in the timeline');
  expect(readme).toContain('1 note is omitted');
});

it('prints commands only for files that have data', async () => {
  const readme = await render({
    partitions: [
      createPartition('orders', 0, 0),
      createPartition('orders', 1, 80),
      createPartition('__transaction_state', 7, 80),
      createPartition('__consumer_offsets', 3, 0),
    ],
  });
  expect(readme.match(/(?<=\$\(ls )\S+/g)).toEqual([
    'logs/orders-1/*.log',
    'logs/__transaction_state-*/*.log',
  ]);
  expect(readme).toContain('--topic orders --partitions 2\n');
  expect(readme).toContain('--topic __transaction_state --partitions 50 ');
  expect(readme).not.toMatch(/log-start-offset-checkpoint|fencepost\.json/);
});

it('prints commands that do not write through the links that a sender added', async (context) => {
  requireFeature(context, 'shell');
  const readme = await render({ partitions: [createPartition('orders', 0, 80)] });
  const commands = [...readme.matchAll(/^```sh\n(.*?)^```$/gms)].map(([, block]) => block).join('');
  const [bin, cwd, outside] = [harness.path('bin'), harness.path('received'), harness.path('outside')];
  for (const folder of [bin, cwd, `${outside}/orders-0`]) fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(`${outside}/orders-0/essay`, 'essay');
  for (const tool of commands.match(/kafka-[\w-]+\.sh/g) ?? [])
    fs.writeFileSync(`${bin}/${tool}`, '#!/bin/sh\n', { mode: 0o755 });
  fs.writeFileSync(`${bin}/fencepost`, '#!/bin/sh\n[ $1 = broker ] && touch "$3/.lock"', { mode: 0o755 });
  for (const name of ['logs', 'kafka-data', 'fencepost-data']) fs.symlinkSync(outside, `${cwd}/${name}`);
  for (const name of ['kafka.properties', 'kafka.log'])
    fs.symlinkSync(`${outside}/${name}`, `${cwd}/${name}`);

  const env = { PATH: `${bin}:${process.env['PATH']}` };
  expect(spawnSync('/bin/sh', ['-c', commands], { cwd, env }).status).toBe(0);
  expect(listRecursively(outside).sort()).toEqual(['orders-0', 'orders-0/essay']);
});

it('prints no command for logs without partitions', async () => {
  expect(await render({})).not.toContain('```');
});

it('creates a topic with its recorded partition count', async () => {
  const topics = [{ name: '__consumer_offsets', id: '', leaderEpochs: [0, 0, 0], configs: {} }];
  const readme = await render({
    partitions: [createPartition('__consumer_offsets', 1, 80)],
    files: [createMemoryFile(CLUSTER_FILE, formatClusterState({ ...EMPTY_CLUSTER_STATE, topics }), 0)],
  });
  expect(readme).toContain('--topic __consumer_offsets --partitions 3 ');
});

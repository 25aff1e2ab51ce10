/** Kills a real `fencepost lab` again and again on one data folder. `killed-runs.long.test.ts` is the simulated, quicker version. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { join } from 'pathe';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { getRendererDirectory } from '#core/host/entries.ts';
import { createSocketTransport } from '#core/host/loopback-host.ts';
import { LabClient } from '#core/lab-api/client.ts';
import { type Story, toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { removeRecursively } from '#core/platform/node/remove.ts';
import { LabUser, USED_TOPIC } from '../../../support/lab/lab-user.ts';
import { readEntries } from '../../../support/snapshot/edit-archive.ts';
import { CLI_ARGS } from '../../../support/system/cli.ts';
import { createTestDirectory, listRecursively, toNativePath } from '../../../support/system/files.ts';

const KILLS = 20;
const WAIT = { timeout: 120_000, interval: 2 };

async function launch(data: string, temporary: string) {
  const folder = toNativePath(temporary);
  const child = spawn(
    process.execPath,
    [...CLI_ARGS, 'lab', '--no-open', '--json', '--port', '0', '--data', data],
    {
      env: { ...process.env, TMPDIR: folder, TEMP: folder, TMP: folder },
      stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
    },
  );
  const exited = once(child, 'exit');
  const kill = () => {
    child.kill('SIGKILL');
    return exited;
  };
  onTestFinished(async () => void (await kill()));
  const [line] = await once(createInterface(requireNonNull(child.stdout, 'a pipe')), 'line');
  const { host, hash } = new URL(JSON.parse(line).open);
  const socket = new WebSocket(`ws://${host}/socket?token=${hash.slice(1)}`).on('error', () => undefined);
  await once(socket, 'open');
  return { child, exited, kill, client: new LabClient(createSocketTransport(socket)) };
}

/** Commits and types until the lab dies. `typed.count` is the number of edits that the lab has acknowledged. */
async function work(client: LabClient, visit: number) {
  const user = new LabUser({
    platform: createNodePlatform(),
    call: (name, input) => client.call(name, input),
    waitFor: (assertion) => vi.waitFor(assertion, { timeout: 60_000 }),
    settle: (promise) => promise,
    relaunch: () => Promise.reject(new Error('The test relaunches the lab')),
  });
  const producer = await user.startProducer(`visit${visit}`);
  await user.commitRoutinely(producer, 1);
  const key = toVisitDraftKey('lab', (await client.call('lab.describe', null)).startedAtMs);
  const topics = await client.call('snapshots.listNoteTopics', null);
  const topicKey = topics.find(({ topic }) => topic === USED_TOPIC)?.key ?? '';
  const typed = { count: 0 };
  const type = async () => {
    const text = `${visit} ${typed.count + 1}`;
    const draft = { title: '', description: '', notes: [], editedAtMs: Date.now(), isExported: false };
    const notes = [{ topic: USED_TOPIC, partition: 1, offset: 0, text }];
    await client.call('snapshots.saveDraft', { ...draft, key, title: text, description: text });
    await client.call('snapshots.saveDraft', { ...draft, key: topicKey, notes });
    typed.count++;
  };
  await type();
  void (async () => {
    for (;;) await Promise.all([user.commitRoutinely(producer, 1), type(), setTimeout(250)]);
  })().catch(() => undefined);
  return typed;
}

test(`loses only the last steps in ${KILLS} kills`, { timeout: 1_800_000 }, async (context) => {
  context.skip(
    !fs.existsSync(join(getRendererDirectory(), 'index.html')),
    'needs a build: run npm run build',
  );
  const random = new SeededRandom(1);
  const [data, temporary] = [createTestDirectory(), createTestDirectory()];
  onTestFinished(() => [data, temporary].forEach(removeRecursively));
  const listTemporary = () => fs.readdirSync(temporary).filter((name) => name.startsWith('fencepost-'));
  const waitForSave = () => vi.waitFor(() => expect(listTemporary()).not.toEqual([]), WAIT);
  let lab = await launch(data, temporary);
  await lab.client.call('topics.create', { topic: USED_TOPIC, partitions: 3 });
  for (let visit = 1; visit <= KILLS; visit++) {
    const typed = await work(lab.client, visit);
    const unfinished = join(data, `fencepost-run-${visit}.unfinished.fence`);
    // Half of the kills aim at a background save, and two of those at one that replaces another.
    if (visit % 10 === 0)
      await vi.waitFor(() => expect([fs.existsSync(unfinished), listTemporary()]).toEqual([true, []]), WAIT);
    if (visit % 2 === 0) await waitForSave();
    await setTimeout(random.nextInt(visit % 2 === 0 ? 200 : 20_000));
    await lab.kill();
    const entries = fs.existsSync(unfinished) ? await readEntries(unfinished) : undefined;
    const saved: Story | undefined = entries && JSON.parse(String(entries.get('story.json')));
    lab = await launch(data, temporary);
    if (visit % 3 === 0) {
      // This kill aims at the completion of the run.
      await setTimeout(random.nextInt(200));
      await lab.kill();
      lab = await launch(data, temporary);
    }

    const { client } = lab;
    const { runs } = await client.call('snapshots.listSavedRuns', null);
    expect(runs).toHaveLength(visit);
    expect(runs[0]).toMatchObject({ isCorrupt: false, omittedLogs: { names: [] } });
    expect(listTemporary()).toEqual([]);
    const names = listRecursively(data);
    expect(names.filter((name) => /^fencepost.*\.(tmp|partial)$|unfinished/.test(name))).toEqual([]);
    const path = runs[0]?.path ?? '';
    const { archiveId: source } = await client.call('snapshots.open', { path, upload: null });
    const story = requireNonNull(await client.call('story.read', { source }), 'a story');
    for (const text of [story.title, story.description, story.notes[0]?.text])
      expect([0, 1].map((inFlight) => `${visit} ${typed.count + inFlight}`)).toContain(text);
    expect(story.steps.map(({ seq }) => seq)).toEqual(saved?.steps.map(({ seq }) => seq) ?? []);
    for (const { seq: at, figure } of story.steps)
      expect(JSON.stringify(await client.call('story.scene', { source, at, figure }))).not.toContain(
        '"isRemoved":true',
      );
    await client.call('opened.close', { id: source });
    await vi.waitFor(() => expect(listTemporary()).toEqual([]), WAIT);
  }
  lab.child.disconnect();
  await lab.exited;
  const names = listRecursively(data);
  expect([...listTemporary(), ...names.filter((name) => /\.tmp$|unfinished|unsaved/.test(name))]).toEqual([]);
});

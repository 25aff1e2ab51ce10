/** Kills a real `fencepost lab` again and again on one data folder. `killed-runs.long.test.ts` is the simulated, quicker version. */
import fs from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { join } from 'pathe';
import { expect, onTestFinished, test, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { getRendererDirectory } from '#core/host/entries.ts';
import { type Story, toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { type KillableLab, launchKillableLab } from '../../../support/lab/killable-lab.ts';
import { USED_TOPIC } from '../../../support/lab/lab-user.ts';
import { readEntries } from '../../../support/snapshot/edit-archive.ts';
import { createTestDirectory, listRecursively, removeRecursively } from '../../../support/system/files.ts';

const KILLS = 20;
const WAIT = { timeout: 120_000, interval: 2 };

/** Commits and types until the lab dies. `typed.count` is the number of edits that the lab has acknowledged. */
async function work({ client, user }: KillableLab, visit: number) {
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
  let lab = await launchKillableLab(data, temporary);
  await lab.client.call('topics.create', { topic: USED_TOPIC, partitions: 3 });
  for (let visit = 1; visit <= KILLS; visit++) {
    const typed = await work(lab, visit);
    const unfinished = join(data, `fencepost-run-${visit}.unfinished.fence`);
    // Half of the kills aim at a background save, and two of those at one that replaces another.
    if (visit % 10 === 0)
      await vi.waitFor(() => expect([fs.existsSync(unfinished), listTemporary()]).toEqual([true, []]), WAIT);
    if (visit % 2 === 0) await waitForSave();
    await setTimeout(random.nextInt(visit % 2 === 0 ? 200 : 20_000));
    await lab.kill();
    const entries = fs.existsSync(unfinished) ? await readEntries(unfinished) : undefined;
    const saved: Story | undefined = entries && JSON.parse(String(entries.get('story.json')));
    lab = await launchKillableLab(data, temporary);
    if (visit % 3 === 0) {
      // This kill aims at the completion of the run.
      await setTimeout(random.nextInt(200));
      await lab.kill();
      lab = await launchKillableLab(data, temporary);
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
        '"removedBy"',
      );
    await client.call('opened.close', { id: source });
    await vi.waitFor(() => expect(listTemporary()).toEqual([]), WAIT);
  }
  lab.child.disconnect();
  await lab.exited;
  const names = listRecursively(data);
  expect([...listTemporary(), ...names.filter((name) => /\.tmp$|unfinished|unsaved/.test(name))]).toEqual([]);
});

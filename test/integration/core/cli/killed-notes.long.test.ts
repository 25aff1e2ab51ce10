/** Kills a real `fencepost lab` some time after a note, again and again on one data folder, while an auto-send is running. */
import fs from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { join } from 'pathe';
import { expect, onTestFinished, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { getRendererDirectory } from '#core/host/entries.ts';
import { SELECTION_WITH_DELETED } from '#core/lab-api/views/snapshot-views.ts';
import { type Note, toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { DEFAULT_SETTINGS } from '../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { type KillableLab, launchKillableLab } from '../../../support/lab/killable-lab.ts';
import { USED_TOPIC } from '../../../support/lab/lab-user.ts';
import { sample } from '../../../support/sample.ts';
import { readReplayPage } from '../../../support/snapshot/replay-page.ts';
import { createTestDirectory, removeRecursively, toNativePath } from '../../../support/system/files.ts';

const VISITS = sample([...Array(20).keys()], { long: 2 });

/** Types a few notes on the latest moment of an auto-send, as the note dialog does, and returns them. */
async function writeNotes({ client }: KillableLab, visit: number, random: SeededRandom) {
  const name = `till${visit}`;
  const settings = { name, transactionalId: name, topic: USED_TOPIC, transactionsPerSecond: 20 };
  await client.call('producers.start', { ...DEFAULT_SETTINGS, ...settings });
  const countCommits = async () =>
    (await client.call('story.moments', { sinceSeq: 0 })).value.filter((each) => each.name === 'committed')
      .length;
  await expect.poll(countCommits, { timeout: 60_000 }).toBeGreaterThan(5);
  const key = toVisitDraftKey('lab', (await client.call('lab.describe', null)).startedAtMs);
  const draft = { key, title: '', description: '', editedAtMs: Date.now(), isExported: false };
  const notes: Note[] = [];
  for (let count = 1 + random.nextInt(3); count > 0; count--) {
    await setTimeout(200 + random.nextInt(2_000));
    const seq = requireNonNull((await client.call('story.headline', {})).moment, 'a moment').startSeq;
    const others = notes.filter((note) => !('seq' in note && note.seq === seq));
    for (const text of [
      '주문',
      `주문 ${visit}.${count}: the LSO`,
      `주문 ${visit}.${count}: the LSO waits here`,
    ]) {
      notes.splice(0, Infinity, ...others, { seq, text });
      await client.call('snapshots.saveDraft', { ...draft, notes });
    }
  }
  return notes;
}

test('has every note in the saved run and its exports after a kill', {
  timeout: 900_000,
}, async (context) => {
  context.skip(
    !fs.existsSync(join(getRendererDirectory(), 'index.html')),
    'needs a build: run npm run build',
  );
  const random = new SeededRandom(1);
  const [data, temporary, exports] = [createTestDirectory(), createTestDirectory(), createTestDirectory()];
  onTestFinished(() => [data, temporary, exports].forEach(removeRecursively));
  let lab = await launchKillableLab(data, temporary);
  await lab.client.call('topics.create', { topic: USED_TOPIC, partitions: 3 });
  const readNotes = async (path: string) => {
    const { archiveId } = await lab.client.call('snapshots.open', { path: toNativePath(path), upload: null });
    return { source: archiveId, notes: (await lab.client.call('story.read', { source: archiveId }))?.notes };
  };
  for (const visit of VISITS) {
    const written = await writeNotes(lab, visit, random);
    await setTimeout(2_000 + random.nextInt(3_000));
    await lab.kill();
    lab = await launchKillableLab(data, temporary);

    const { client } = lab;
    const { runs } = await client.call('snapshots.listSavedRuns', null);
    const { source, notes } = await readNotes(requireNonNull(runs[0], 'a saved run').path);
    // On a slow machine, a note can be marked as moved.
    expect(notes).toMatchObject(written);
    for (const format of ['fence', 'html'] as const) {
      const path = join(exports, `${visit}.${format}`);
      const target = { path: toNativePath(path), format, scenario: null };
      await client.call('snapshots.export', { ...SELECTION_WITH_DELETED, source, ...target });
      expect((format === 'html' ? readReplayPage(path) : await readNotes(path)).notes).toEqual(notes);
    }
    expect(await client.call('snapshots.listLeftovers', null)).toEqual([]);
  }
  lab.child.disconnect();
  await lab.exited;
});

/** An export has the records of a list that were never sent only on request, however the list was edited and whatever is exported. */
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { ask, startRerun } from '../../../../support/lab/experiment-user.ts';
import { findMarkers } from '../../../../support/lab/find-markers.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { setList } from '../../../../support/lab/set-list.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['DELETION_SEEDS'] ?? '1-4').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
const NOTE = 'Leave the parcel with the neighbour if nobody opens the door. '.repeat(2);
const toMarker = ({ key }: ListRecord) => String(key).slice(0, 'MK0000'.length);

/** Returns true if a seed continues after records that it has changed, instead of starting again. */
const skips = (seed: number) => seed % 2 === 0;

/** Returns the markers of the records that a lab's producers have passed to `send()`. */
function listSent({ lab }: SimLab): string[] {
  return lab
    .listEvents()
    .flatMap(({ type, data }) =>
      type === 'producer.recordAppended' ? (data.key?.match(/MK\d{4}/) ?? []) : [],
    );
}

/** Sends, edits, replaces and restarts at random. Returns the last list. */
async function useLists(driver: ReplayLab, seed: number, sent: Set<string>): Promise<readonly ListRecord[]> {
  const random = new SeededRandom(seed * 7919 + 1);
  let count = 0;
  const createOrders = (length: number) =>
    Array.from({ length }, () => {
      const id = `MK${String(count++).padStart(4, '0')}order`;
      return { key: id, value: JSON.stringify({ note: NOTE, id, footer: NOTE }), headers: [] };
    });
  const transactionalId = seed % 3 === 0 ? null : 'shop';
  await driver.call('producers.start', { ...DEFAULT_SETTINGS, transactionalId, recordsPerTransaction: 2 });
  let records = createOrders(30);
  await setList(driver.call, 'A', records);
  for (let step = 0; step < 30; step++) {
    if (step === 10 && seed % 4 === 0) {
      for (const marker of listSent(driver.sim)) sent.add(marker);
      await driver.relaunch();
    }
    const lab = new StepLab(driver.sim);
    await lab.think(1000);
    const { value: clients } = await driver.call('producers.list', {});
    const client = requireNonNull(clients[random.nextInt(clients.length)], 'a client');
    const { id: process, list, availableCommands } = client;
    const others = availableCommands.filter((name) => name !== 'pause' && name !== 'send');
    const commands = [...others, 'edit', 'edit', 'edit', 'replace', 'rewindList', 'auto'] as const;
    const canSend = availableCommands.includes('send') && !list?.isAtEnd;
    const command = canSend && random.nextInt(2) ? 'send' : commands[random.nextInt(commands.length)];
    if (command === 'edit' || command === 'replace') {
      const edited = records.toSpliced(random.nextInt(10), random.nextInt(3), ...createOrders(1));
      const former = records;
      records = command === 'edit' ? edited : createOrders(12);
      const canContinue =
        skips(seed) || former.slice(0, list?.position).every((each, index) => each === records[index]);
      for (const { id } of transactionalId === null ? clients : [client])
        await setList(driver.call, id, records, { position: (canContinue && list?.position) || 0 });
    } else if (command !== 'auto') await lab.press(`producers.${command}` as 'producers.send', { process });
    else if (canSend) {
      await lab.press('producers.startAuto', { process });
      await lab.think(1500);
      await lab.press('producers.stopAuto', { process });
    }
  }
  await new StepLab(driver.sim).think(1000);
  for (const marker of listSent(driver.sim)) sent.add(marker);
  return records;
}

async function listUnsent(path: string, sent: ReadonlySet<string>): Promise<string[]> {
  return [...(await findMarkers(path))].filter((marker) => !sent.has(marker)).sort();
}

test.each(SEEDS)(
  'exports unsent records only on request, and then those of the last list (seed %i)',
  async (seed) => {
    const driver = new ReplayLab(await SimLab.start());
    const sent = new Set<string>();
    const last = (await useLists(driver, seed, sent)).map(toMarker);
    const check = async (source: { readonly source?: string }) => {
      const path = await driver.export(source);
      expect(await listUnsent(path, sent)).toEqual([]);
      const whole = await driver.export({ ...source, unsentRecords: 'final' });
      expect(await listUnsent(whole, sent)).toEqual(last.filter((marker) => !sent.has(marker)).sort());
      expect([...(await findMarkers(whole))]).toEqual(expect.arrayContaining(last));
      // A skipped record that was sent after all, as after Rewind list, is only in the logs.
      const { verdict, text } = await ask(driver.sim, await driver.open(path));
      expect(verdict === 'same' || (text === labMessage('lab.rerun.cutList').text && skips(seed)), text).toBe(
        true,
      );
      return whole;
    };
    await check(await driver.open(await check({})));

    // A changed run also has the lists of its base.
    const settings = [{ process: 'A', key: 'linger.ms', value: '7' }];
    const { sim, play } = await startRerun(driver.sim, { settings });
    await play();
    const changed = new ReplayLab(sim);
    const path = await changed.export();
    expect(await listUnsent(path, new Set([...sent, ...listSent(sim)]))).toEqual([]);
    const view = await changed.call('experiments.read', await changed.open(path));
    expect(view).toHaveProperty('experiment.base');

    await driver.relaunch();
    const { runs, lastVisit } = await driver.call('snapshots.listSavedRuns', null);
    await check(await driver.open(requireNonNull(lastVisit ?? runs[0], 'a saved run').path));
  },
);

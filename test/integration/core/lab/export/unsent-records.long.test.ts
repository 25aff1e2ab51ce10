/** An export has a pattern or a record that the user never sent only on request, however it was edited and whatever is exported. */
import { join } from 'pathe';
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { toStepRef } from '#core/lab-api/experiment/experiment-parts.ts';
import type { WhatIf } from '#core/lab-api/experiment/what-if.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { ask, startRerun } from '../../../../support/lab/experiment-user.ts';
import { findMarkers } from '../../../../support/lab/find-markers.ts';
import { EVERYTHING, ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { setList } from '../../../../support/lab/set-list.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { readEntries } from '../../../../support/snapshot/edit-archive.ts';
import { runCli } from '../../../../support/system/cli.ts';
import { toNativePath } from '../../../../support/system/files.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['DELETION_SEEDS'] ?? '1-4').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
const NOTE = 'Leave the parcel with the neighbour if nobody opens the door. '.repeat(2);
const toMarker = (text: unknown) => String(text).slice(0, 'MK0000'.length);

/** Returns true if a seed continues after records that it has changed, instead of starting again. */
const skips = (seed: number) => seed % 2 === 0;

/** Returns true if a seed also exports with the command, which takes longer. */
const usesCommand = (seed: number) => seed % 9 === 1;

/** Returns the markers of the records that a lab's producers have passed to `send()`. A value begins with its own. */
function listSent({ lab }: SimLab): string[] {
  return lab
    .listEvents()
    .flatMap(({ type, data }) =>
      type === 'producer.recordAppended' ? (`${data.key} ${data.value}`.match(/MK\d{4}/g) ?? []) : [],
    );
}

/** A user who sends, types, edits, replaces and restarts at random. */
class Author {
  /** The markers that were sent in any visit. */
  readonly sent = new Set<string>();
  /** The markers of the lists' file names. */
  readonly fileNames = new Set<string>();
  readonly #driver: ReplayLab;
  readonly #seed: number;
  readonly #random: SeededRandom;
  #markerCount = 0;
  #records: readonly ListRecord[] = [];
  #pattern: ListRecord | undefined;

  constructor(driver: ReplayLab, seed: number) {
    this.#driver = driver;
    this.#seed = seed;
    this.#random = new SeededRandom(seed * 7919 + 1);
  }

  /** The markers of the pattern or the list that the producers have at the end. */
  get last(): readonly string[] {
    const records = this.#pattern ? [this.#pattern] : this.#records;
    return records.flatMap(({ key, value }) => `${key} ${value}`.match(/MK\d{4}/g) ?? []);
  }

  async work(): Promise<void> {
    const [driver, seed] = [this.#driver, this.#seed];
    const transactionalId = seed % 3 === 0 ? null : 'shop';
    await driver.call('producers.start', { ...DEFAULT_SETTINGS, transactionalId, recordsPerTransaction: 2 });
    await this.#giveList('A', this.#createOrders(30), 0);
    for (let step = 0; step < 30; step++) {
      if (step === 10 && seed % 4 === 0) {
        this.#noteSent();
        await driver.relaunch();
      }
      await new StepLab(driver.sim).think(1000);
      await this.#act();
    }
    if (seed % 4 === 1) await this.#type('A');
    await new StepLab(driver.sim).think(1000);
    this.#noteSent();
  }

  #noteSent(): void {
    for (const marker of listSent(this.#driver.sim)) this.sent.add(marker);
  }

  #mark(kind: string): string {
    return `MK${String(this.#markerCount++).padStart(4, '0')}${kind}`;
  }

  #createOrders(length: number): ListRecord[] {
    return Array.from({ length }, () => {
      const [key, id] = [this.#mark('order'), this.#mark('card')];
      return {
        key,
        value: JSON.stringify({ id, note: NOTE, footer: NOTE }),
        headers: [{ key: 'id', value: id }],
      };
    });
  }

  async #giveList(process: string, records: readonly ListRecord[], position: number): Promise<void> {
    const name = this.#mark('file');
    this.fileNames.add(toMarker(name));
    [this.#records, this.#pattern] = [records, undefined];
    await setList(this.#driver.call, process, records, { name, position });
  }

  async #type(process: string): Promise<void> {
    const [key, id] = [`${this.#mark('order')}-{n}`, this.#mark('card')];
    const template = { key, value: JSON.stringify({ id, note: NOTE }), headers: [{ key: 'id', value: id }] };
    this.#pattern = template;
    await this.#driver.call('producers.setRecords', { process, records: { template } });
  }

  async #act(): Promise<void> {
    const [driver, random] = [this.#driver, this.#random];
    const lab = new StepLab(driver.sim);
    const { value: clients } = await driver.call('producers.list', {});
    const client = requireNonNull(clients[random.nextInt(clients.length)], 'a client');
    const { id: process, list, availableCommands } = client;
    const canSend = availableCommands.includes('send') && !list?.isAtEnd;
    const commands = [
      ...availableCommands.filter((name) => name !== 'pause' && name !== 'send'),
      ...(list ? (['edit', 'edit', 'edit', 'rewindList'] as const) : (['type', 'replace'] as const)),
      ...(canSend ? (['auto', 'sendTombstone'] as const) : []),
      ...(['type', 'replace'] as const),
    ];
    const command = canSend && random.nextInt(2) ? 'send' : commands[random.nextInt(commands.length)];
    if (command === 'type') await this.#type(process);
    else if (command === 'replace') await this.#giveList(process, this.#createOrders(12), 0);
    else if (command === 'edit') {
      const former = this.#records;
      const edited = former.toSpliced(random.nextInt(10), random.nextInt(3), ...this.#createOrders(1));
      const canContinue =
        skips(this.#seed) || former.slice(0, list?.position).every((each, index) => each === edited[index]);
      await this.#giveList(process, edited, (canContinue && list?.position) || 0);
    } else if (command === 'auto') {
      await lab.press('producers.startAuto', { process });
      await lab.think(1500);
      await lab.press('producers.stopAuto', { process });
    } else await lab.press(`producers.${command}` as 'producers.send', { process });
  }
}

/** Returns the markers of a file that the user never sent. Only a log snapshot may have the names of the lists' files. */
async function listUnsent(path: string, { sent, fileNames }: Author): Promise<string[]> {
  const isAllowed = (marker: string) =>
    sent.has(marker) || (path.endsWith('.fence') && fileNames.has(marker));
  return [...(await findMarkers(path))].filter((marker) => !isAllowed(marker)).sort();
}

/** Returns the values of the records in a log snapshot's lists, and those of the patterns in its timeline. */
async function readValues(path: string) {
  const entries = [...(await readEntries(path))];
  const read = (name: RegExp, value: RegExp) =>
    new Set(entries.flatMap(([each, bytes]) => (name.test(each) && String(bytes).match(value)) || []));
  return {
    records: read(/^records\//, /MK\d{4}card/g),
    lineCount: entries.flatMap(
      ([name, bytes]) => (name.startsWith('records/') && String(bytes).match(/^.*card/gm)) || [],
    ).length,
    patterns: read(/\.ndjson$/, /(?<="template":\{"key":"[^"]*","value":"\{\\"id\\":\\")MK\d{4}card/g),
  };
}

type Input = Parameters<ReplayLab['export']>[0] & object;

/** Returns a function for each way to write a source's records to a file: the window's, and the command's for a log snapshot's path. */
function listExports(driver: ReplayLab, { source, story, unsentRecords }: Input, file?: string) {
  const { topic } = DEFAULT_SETTINGS;
  const prefix = crypto.randomUUID();
  const toPath = (name: string) => join(driver.folder, `${prefix} ${name}`);
  const save = (partition: number, format: 'zip' | 'log' | 'csv' | 'json') => async () => {
    const path = toPath(`${partition}.${format}`);
    const part =
      format === 'zip'
        ? ({ kind: 'partition' } as const)
        : format === 'log'
          ? ({ kind: 'segment', baseOffset: 0 } as const)
          : ({ kind: 'records', format, fromOffset: 0, toOffset: null } as const);
    const input = { source, topic, partition, part, unsentRecords };
    await driver.calls['snapshots.save']({ ...input, path: toNativePath(path) });
    return path;
  };
  const run =
    (name: string, ...args: string[]) =>
    async () => {
      const option = unsentRecords ? ['--include-unsent-records'] : [];
      const { status, err } = await runCli('export', file ?? '', '--out', toPath(name), ...args, ...option);
      if (status !== 0) throw new Error(err);
      return toPath(name);
    };
  return [
    ...(['fence', 'html'] as const).map(
      (format) => () => driver.export({ source, story, unsentRecords, format }),
    ),
    ...[0, 1].flatMap((partition) =>
      (['zip', 'log', 'csv', 'json'] as const).map((format) => save(partition, format)),
    ),
    ...(file
      ? [run('cli.fence'), run('cli.html'), run('cli.csv', '--partition', `${topic}-0`, '--format', 'csv')]
      : []),
  ];
}

/** Checks every export of a source, and that the dialog's counts are those of the files. Returns the log snapshot with unsent records. */
async function expectExports(driver: ReplayLab, author: Author, input: Input, seed: number, file?: string) {
  const { source } = input;
  for (const write of listExports(driver, input, file)) {
    const path = await write();
    expect(await listUnsent(path, author), path).toEqual([]);
  }
  const [path, whole] = [
    await driver.export({ source }),
    await driver.export({ source, unsentRecords: 'final' }),
  ];
  expect(await listUnsent(whole, author)).toEqual(
    author.last.filter((each) => !author.sent.has(each)).sort(),
  );
  expect([...(await findMarkers(whole))]).toEqual(expect.arrayContaining([...author.last]));
  const [own, all] = [await readValues(path), await readValues(whole)];
  for (const unsentRecords of [undefined, 'final'] as const) {
    const plan = await driver.call('snapshots.plan', { ...EVERYTHING, source, unsentRecords });
    expect(plan).toMatchObject({
      sentRecordCount: own.records.size,
      unsentPatternCount: all.patterns.difference(own.patterns).size,
      needsUnsentRecords: false,
    });
    // The two differ only if the last list repeats records of an earlier version.
    expect(plan.unsentRecordCount).toBeGreaterThanOrEqual(all.records.difference(own.records).size);
    expect(plan.unsentRecordCount).toBeLessThanOrEqual(all.lineCount - own.lineCount);
  }
  if (!(await readEntries(path)).has('experiment.json')) {
    expect([...own.records, ...own.patterns]).toEqual([]);
    return whole;
  }
  // A skipped record that was sent after all, as after Rewind list, is only in the logs.
  const { verdict, text } = await ask(driver.sim, await driver.open(path));
  expect(verdict === 'same' || (text === labMessage('lab.rerun.cutList').text && skips(seed)), text).toBe(
    true,
  );
  return whole;
}

/** Checks that the exports of a changed run stop exactly if it has sent a record that the user never did. */
async function expectChangedExports(
  driver: ReplayLab,
  author: Author,
  change: Omit<WhatIf, 'topic'>,
  seed: number,
) {
  const { sim, play } = await startRerun(driver.sim, change);
  await play();
  const changed = new ReplayLab(sim);
  const needsUnsentRecords = listSent(sim).some((marker) => !author.sent.has(marker));
  const whole = await changed.export({ unsentRecords: 'final' });
  const opened = await changed.open(whole);
  const file = usesCommand(seed) ? whole : undefined;
  // A changed run also has the lists of its base, unless the step that it leaves out has no name in the file.
  if (!change.omitted)
    expect(await changed.call('experiments.read', opened)).toHaveProperty('experiment.base');
  const plan = await changed.call('snapshots.plan', EVERYTHING);
  for (const write of [...listExports(changed, {}), ...listExports(changed, opened, file)])
    if (needsUnsentRecords) await expect(write()).rejects.toThrow('--include-unsent-records');
    else expect(await listUnsent(await write(), author)).toEqual([]);
  expect(plan).toMatchObject({ needsUnsentRecords });
  expect(await listUnsent(await changed.export({ redact: true }), author)).toEqual([]);
  if (needsUnsentRecords)
    for (const write of listExports(changed, { ...opened, unsentRecords: 'final' }, file)) await write();
}

/** Without transactions, a restart does not send the aborted records again, so the run gets further in its list. So it does without an edit. */
function chooseChange({ lab }: SimLab, seed: number): Omit<WhatIf, 'topic'> {
  const { steps } = lab.recorder.read();
  const process = steps.flatMap(({ started }) => started)[0] ?? '';
  const edit = steps.filter(({ call }) => call === 'producers.setRecords')[1];
  if (seed % 3 === 1) return { settings: [{ process, key: 'transactional.id', value: null }] };
  return edit && seed % 5 !== 0
    ? { settings: [], omitted: toStepRef(steps, edit) }
    : { settings: [{ process, key: 'linger.ms', value: '7' }] };
}

test.each(SEEDS)(
  'exports unsent records only on request, and then those of the last pattern or list (seed %i)',
  async (seed) => {
    const driver = new ReplayLab(await SimLab.start());
    const author = new Author(driver, seed);
    await author.work();
    const change = chooseChange(driver.sim, seed);
    const questions = [{ ...change, topic: DEFAULT_SETTINGS.topic }];
    const story = { title: '', description: '', notes: [], questions };
    const whole = await expectExports(driver, author, { story }, seed);
    await expectExports(driver, author, await driver.open(whole), seed);
    await expectChangedExports(driver, author, change, seed);

    await driver.relaunch();
    await expectExports(driver, author, {}, seed);
    const { runs, lastVisit } = await driver.call('snapshots.listSavedRuns', null);
    const { path } = requireNonNull(lastVisit ?? runs[0], 'a saved run');
    await expectExports(
      driver,
      author,
      { ...(await driver.open(path)), story },
      seed,
      usesCommand(seed) ? path : undefined,
    );
  },
  600_000,
);

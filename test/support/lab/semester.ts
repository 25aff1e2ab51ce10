/** A student's weekly visits on simulated time. It reads the data folders itself, and shares no selection code with the lab. */
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { basename, dirname, join } from 'pathe';
import { expect } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { RECIPES } from '../../../renderer/features/sandbox/recipes/recipes.ts';
import { RecipeUser } from '../recipes/recipe-user.ts';
import { readEntries } from '../snapshot/edit-archive.ts';
import { createTestDirectory, listRecursively } from '../system/files.ts';
import { ReplayLab } from './replay-lab.ts';
import { SimLab } from './sim-lab.ts';
import { StepLab } from './step-lab.ts';

const WEEKS = 15;
const WEEK_MS = (7 * 24 + 1) * 3_600_000;
/** Exceeds the delay of the first retention check. */
const ARRIVAL_MS = 35_000;
const LARGE_TOPIC = 'large';
/** INVALID_PRODUCER_EPOCH and PRODUCER_FENCED. */
const FENCING_CODES = [47, 90];
/** The other two recipes exist to delete records. */
const HARMLESS_RECIPES = RECIPES.filter(({ id }) => id !== 'compaction' && id !== 'failover');

/** Returns a fact for each batch in a set of files. A batch starts with its offset and length, and has its last offset delta at byte 23. */
function listBatches(files: ReadonlyMap<string, Buffer>): string[] {
  return [...files].flatMap(([path, bytes]) => {
    const facts: string[] = [];
    const topicId = /topic_id: (\S+)/.exec(String(files.get(`${dirname(path)}/partition.metadata`)))?.[1];
    for (let at = 0; path.endsWith('.log') && at < bytes.length; at += 12 + bytes.readInt32BE(at + 8)) {
      const first = Number(bytes.readBigInt64BE(at));
      facts.push(
        `batch ${basename(dirname(path))} ${topicId} ${first}-${first + bytes.readInt32BE(at + 23)}`,
      );
    }
    return facts;
  });
}

/** Returns the batches and texts of a saved run, and the rejected requests after which its story has a step about a rejection. */
async function readSavedFacts(path: string): Promise<string[]> {
  const entries = await readEntries(path);
  const { title = '', notes = [], steps = [] } = JSON.parse(String(entries.get('story.json') ?? '{}'));
  const rejection = steps.findLast(({ narration }: { narration: Record<string, string> }) =>
    /fenced|rejected/i.test(narration['name'] ?? narration['situation'] ?? ''),
  );
  const events = String(entries.get('timeline.ndjson')).split('\n').filter(Boolean);
  return [
    ...listBatches(entries),
    ...[title, ...notes.map(({ text }: { text: string }) => text)].map((text) => `text ${text}`),
    ...events
      .map((line) => JSON.parse(line))
      .flatMap(({ seq, atMs }) =>
        atMs <= (rejection ? (rejection.figure.atMs ?? atMs) + 1_000 : 0) ? `fencing ${seq} ${atMs}` : [],
      ),
  ];
}

/** One student, who remembers everything that a broker stored or rejected. */
export class Semester {
  /** The facts that the window has named as lost. */
  readonly #excused = new Set<string>();
  /** Each fact, with the week and the work that caused it. */
  readonly #facts = new Map<string, string>();
  /** The facts of each saved run that has ever existed, by path. */
  readonly #saved = new Map<string, readonly string[]>();
  readonly #driver: ReplayLab;
  readonly #random: SeededRandom;
  readonly #root: string;
  #activity = '';
  #count = 0;

  /** Makes every visit, and returns the facts that the window named as lost. */
  static async run(seed: number, { hasLargeTopic = false } = {}): Promise<readonly string[]> {
    const root = createTestDirectory();
    const semester = new Semester(
      new ReplayLab(await SimLab.start(1, { directory: join(root, 'data') })),
      root,
      seed,
    );
    for (let week = 1; week <= WEEKS; week++) await semester.#visit(week, hasLargeTopic);
    return [...semester.#excused];
  }

  private constructor(driver: ReplayLab, root: string, seed: number) {
    this.#driver = driver;
    this.#root = root;
    this.#random = new SeededRandom(seed);
    this.#watch();
  }

  /** Does random work, quits, and checks a week later that nothing is missing. */
  async #visit(week: number, hasLargeTopic: boolean): Promise<void> {
    const { sim, user } = this.#driver;
    const works = Object.entries({
      'lab clients': () => this.#useClients(),
      'a program': () => this.#runProgram(),
      'a recipe': () => this.#followRecipe(),
      'the demo': () => user.playDemo(this.#pick(['kill', 'pause'] as const)),
      'half a demo': () =>
        sim.settle(sim.lab.demo.reset().then(() => sim.lab.demo.act({ kind: 'start', producer: 'A' }))),
      'a note': () => this.#writeText(),
      'Start afresh': () => this.#startAfresh(),
      'another broker count': () => this.#relaunch(sim.lab.brokerCount === 1 ? 3 : 1, 0),
    });
    if (hasLargeTopic) await this.#writeLargeTopic();
    for (let left = this.#random.nextInt(3); left >= 0; left--) {
      const [name, work] = this.#pick(works);
      this.#activity = `week ${week}, ${name}`;
      await work();
    }
    await this.#relaunch(sim.lab.brokerCount, WEEK_MS);
  }

  #pick<T>(items: readonly T[]): T {
    return requireNonNull(items[this.#random.nextInt(items.length)], 'an item');
  }

  #watch(): void {
    const { lab } = this.#driver.sim;
    lab.bus.subscribe(({ type, data, seq, atMs }) => {
      if (type === 'log.appended' && !data.topic.startsWith('__') && data.topic !== LARGE_TOPIC)
        this.#rememberBatch(data);
      if (
        type === 'frame.exchanged' &&
        [data, ...data.partitionErrors].some(({ errorCode }) => FENCING_CODES.includes(errorCode))
      )
        this.#facts.set(`fencing ${seq} ${atMs}`, this.#activity);
    });
  }

  #rememberBatch(batch: { topic: string; partition: number; baseOffset: number; lastOffset: number }): void {
    const { topic, partition, baseOffset, lastOffset } = batch;
    const topicId = this.#driver.sim.lab.cluster.metadata.topic(topic)?.id;
    this.#facts.set(`batch ${topic}-${partition} ${topicId} ${baseOffset}-${lastOffset}`, this.#activity);
  }

  #connect(config: Record<string, string> = {}): KafkaProducer {
    const { platform, cluster } = this.#driver.sim.lab;
    return new KafkaProducer({ platform, config: { 'bootstrap.servers': cluster.bootstrap, ...config } });
  }

  async #useClients(): Promise<void> {
    const { user } = this.#driver;
    const id = await user.startProducer(`service-${++this.#count}`);
    await this.#pick([
      () => user.commitRoutinely(id, 2),
      () => user.killAndRestart(id),
      () => user.fence(id),
    ])();
  }

  /** Runs a program once, or in two terminals, in which case the first one's commit is rejected. */
  async #runProgram(): Promise<void> {
    const { sim } = this.#driver;
    const topic = this.#pick(['orders', 'homework']);
    const producers = Array.from({ length: this.#pick([1, 2]) }, () =>
      this.#connect({ 'transactional.id': topic }),
    );
    for (const producer of producers) {
      await sim.settle(producer.initTransactions());
      producer.beginTransaction();
      await sim.settle(producer.send({ topic, key: 'key', value: 'value' }));
    }
    await sim.settle(
      Promise.allSettled(producers.map((each) => each.commitTransaction().finally(() => each.close()))),
    );
  }

  async #followRecipe(): Promise<void> {
    const user = await RecipeUser.start(new StepLab(this.#driver.sim), this.#pick(HARMLESS_RECIPES));
    await user.pressNext();
    await user.leave();
  }

  /** Gives the run a title or a note, which is the same if the run already has one. */
  async #writeText(): Promise<void> {
    await this.#runProgram();
    const { startedAtMs, bus, clock } = this.#driver.sim.lab;
    const text = `Homework ${startedAtMs}`;
    const draft = this.#pick([
      { title: text, notes: [] },
      { title: '', notes: [{ seq: bus.seq, text }] },
    ]);
    await this.#driver.calls['snapshots.saveDraft']({
      ...draft,
      key: toVisitDraftKey('lab', startedAtMs),
      description: '',
      editedAtMs: clock.nowMs(),
      isExported: false,
    });
    this.#facts.set(`text ${text}`, this.#activity);
  }

  /** The lab publishes no events for some batches of such a load, so they are taken from the acknowledgements. */
  async #writeLargeTopic(): Promise<void> {
    const { sim } = this.#driver;
    const producer = this.#connect();
    const partition = { topic: LARGE_TOPIC, partition: 0 };
    for (let count = 0; count < 9; count++) {
      const { offset } = await sim.settle(producer.send({ ...partition, value: randomBytes(1_000_000) }));
      this.#rememberBatch({ ...partition, baseOffset: offset, lastOffset: offset });
    }
    await sim.settle(producer.close());
  }

  async #startAfresh(): Promise<void> {
    const { sim } = this.#driver;
    const losses = await sim.startAfresh();
    for (const { name } of losses.filter(({ kind }) => kind === 'topic')) {
      const topicId = sim.lab.cluster.metadata.topic(name)?.id;
      for (const fact of this.#facts.keys()) if (fact.includes(` ${topicId} `)) this.#excused.add(fact);
    }
    if (losses.length > 0) expect(await sim.startAfresh(losses)).toEqual([]);
    await this.#check();
  }

  async #relaunch(brokerCount: 1 | 3, pauseMs: number): Promise<void> {
    await this.#driver.relaunch(brokerCount, pauseMs);
    this.#watch();
    await new StepLab(this.#driver.sim).think(ARRIVAL_MS);
    await this.#check();
  }

  async #check(): Promise<void> {
    const { runs, notices } = await this.#driver.calls['snapshots.listSavedRuns'](null);
    for (const { path } of runs)
      if (!this.#saved.has(path)) this.#saved.set(path, await readSavedFacts(path));
    for (const notice of notices)
      for (const fact of (notice.kind === 'removed' && this.#saved.get(notice.run.path)) || [])
        if (!fact.startsWith('text')) this.#excused.add(fact);
    const paths = listRecursively(this.#root)
      .map((name) => join(this.#root, name))
      .filter((path) => /-\d+\/(\d+\.log|partition\.metadata)$/.test(path));
    const found = new Set([
      ...listBatches(new Map(paths.map((path) => [path, fs.readFileSync(path)]))),
      ...runs.flatMap(({ path }) => this.#saved.get(path) ?? []),
    ]);
    expect([...this.#facts].filter(([fact]) => !found.has(fact) && !this.#excused.has(fact))).toEqual([]);
  }
}

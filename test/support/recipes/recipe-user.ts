import { expect } from 'vitest';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import {
  actOnMessage,
  type CallLab,
  getControlName,
  performAction,
} from '../../../renderer/features/sandbox/next/sandbox-action.ts';
import { DEFAULT_SETTINGS } from '../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../renderer/features/sandbox/producer/producer-form.ts';
import { formatAction, formatProgress } from '../../../renderer/features/sandbox/recipes/format-progress.ts';
import type {
  RecipeAction,
  RecipeProgress,
} from '../../../renderer/features/sandbox/recipes/recipe-progress.ts';
import {
  endRun,
  type RecipeRun,
  readProgress,
  startRun,
} from '../../../renderer/features/sandbox/recipes/recipe-run.ts';
import type { Recipe } from '../../../renderer/features/sandbox/recipes/recipes.ts';
import { actOnLog } from '../../../renderer/features/sandbox/recipes/storage-recipes.ts';
import { createTranslator } from '../../../renderer/i18n/messages.svelte.ts';
import type { StepLab } from '../lab/step-lab.ts';

const PRESSES_MAX = 60;
/** Exceeds a broker's and a group member's session timeout together. */
const WAIT_MAX_MS = 60_000;
const GLANCE_MS = 250;
/** Within and beyond the records that a recipe reads. */
const EDITED_COUNTS = [50, 300];
const [en, ko] = [createTranslator(() => 'en'), createTranslator(() => 'ko')];

/** Something that the window offers, by the name under which a failure reports it. */
type Offer = readonly [name: string, take: () => Promise<unknown>];

/** A user of one recipe on simulated time, who presses the Next key or takes another action that the window offers. */
export class RecipeUser {
  readonly run: RecipeRun;
  /** The actions taken and the texts read so far. */
  readonly trail: string[] = [];
  readonly call: CallLab;
  readonly #lab: StepLab;

  static async start(lab: StepLab, recipe: Recipe): Promise<RecipeUser> {
    const call: CallLab = async (name, input) => lab.calls[name](input as never) as never;
    const defaults = {
      ...DEFAULT_SETTINGS,
      name: 'shop',
      transactionalId: recipe.isTransactional ? 'shop' : null,
      config: { ...DEFAULT_SETTINGS.config, ...GUARANTEES.idempotent },
    };
    return new RecipeUser(lab, call, await lab.sim.settle(startRun(call, recipe, defaults)));
  }

  private constructor(lab: StepLab, call: CallLab, run: RecipeRun) {
    this.#lab = lab;
    this.call = call;
    this.run = run;
  }

  /** Removes the run, as the start of another does. */
  async leave(): Promise<void> {
    await this.#lab.sim.settle(endRun(this.call, this.run));
  }

  /** Waits for the next step or the end. */
  async look(): Promise<RecipeProgress> {
    for (let waitedMs = 0; ; waitedMs += GLANCE_MS) {
      await this.#lab.think(GLANCE_MS);
      const progress = await this.#read();
      if (progress.status !== 'running' || progress.action) return progress;
      if (waitedMs > WAIT_MAX_MS) this.fail(`It waits for ever: ${progress.reason}`);
    }
  }

  /**
   * Presses Next until the recipe ends, or `count` times.
   * @param talkMs The time that passes before each press.
   */
  async pressNext(count = Infinity, talkMs = 0): Promise<RecipeProgress> {
    for (let presses = 0; ; presses++) {
      await this.#lab.think(talkMs);
      const progress = await this.look();
      if (presses === count) return progress;
      const action = progress.status === 'running' ? progress.action : undefined;
      const [line = ''] = [en, ko].map(
        ({ t }) => formatProgress(this.run, progress, t) + (action ? ` [${formatAction(action, 1, t)}]` : ''),
      );
      this.trail.push(line);
      if (action === undefined) return progress;
      if (presses > PRESSES_MAX) this.fail('It loops');
      await this.#perform(action);
      // The window also reads while a step takes effect, and keeps a miss.
      const meanwhile = await this.#read();
      if (meanwhile.status === 'missed') expect(await this.look(), this.trail.join('\n')).toEqual(meanwhile);
    }
  }

  /** Takes an offer. The lab may reject it, as it does the roll of an empty segment. */
  async take([name, take]: Offer): Promise<void> {
    this.trail.push(`Instead: ${name}`);
    await take().catch(() => undefined);
  }

  /** Returns what the cards, the messages, the brokers and the topic offer now. */
  async listOffers(): Promise<readonly Offer[]> {
    const lab = this.#lab;
    const { topic, transactionalId } = this.run.process.settings;
    const processes = (await this.call('producers.list', {})).value;
    const { rules, stepping } = (await this.call('faults.list', {})).value;
    const { brokers } = await this.call('lab.describe', null);
    const { waiting = [] } = (await this.call('diagrams.system', {}))?.protocol ?? {};
    const { process, producer } = this.run;
    const exclusive = { process: process.id, isExclusive: true };
    const unstepped: RecipeAction[] = [
      { name: 'startStepping', process, call: 'faults.startStepping', input: exclusive },
      actOnLog('rollSegment', process),
      actOnLog('cleanLog', process),
    ];
    const actions: RecipeAction[] = [
      ...waiting.map((message) => actOnMessage('deliver', message)),
      ...waiting.flatMap((message) => (message.canTimeOut ? actOnMessage('timeOut', message) : [])),
      ...rules.map(({ id }) => ({ name: 'clearFault', call: 'faults.remove', input: { id } }) as const),
      ...(stepping.isOn ? [] : unstepped),
    ];
    const offers = [
      ...processes.flatMap((each) => this.#listCardOffers(each)),
      ...actions.map(this.#toOffer),
    ];
    const offer = (...[name, input]: Parameters<StepLab['press']>) =>
      offers.push([`${name} ${JSON.stringify(input).slice(0, 60)}`, () => lab.press(name, input)]);
    if (processes.find(({ id }) => id === producer.id)?.availableCommands.includes('send'))
      for (const count of EDITED_COUNTS)
        offers.push([
          `send ${count}`,
          async () => {
            await lab.press('producers.setRecords', { process: producer.id, count });
            await lab.press('producers.send', { process: producer.id });
          },
        ]);
    for (const { frame, phase } of waiting) offer('faults.release', { frame, phase, outcome: 'dropped' });
    for (const { nodeId, state } of brokers.length > 1 ? brokers : [])
      for (const name of state === 'running' ? (['crash', 'pause'] as const) : (['start'] as const))
        offer(`broker.${name}`, { nodeId });
    if (stepping.isOn) offer('faults.stopStepping', null);
    if (transactionalId && processes.some(({ openTransaction }) => openTransaction))
      offer('transactions.skipToTimeout', { transactionalId });
    for (const name of ['broker.stop', 'broker.crash'] as const) offer(name, null);
    offer('producers.start', { ...DEFAULT_SETTINGS, topic, transactionalId: `other-${processes.length}` });
    offer('consumers.start', {
      topic,
      groupId: 'billing',
      isolation: 'read_committed',
      commitMode: 'auto',
      output: null,
    });
    offer('topics.grow', { topic, partitions: 5 });
    offer('topics.delete', { topic });
    return offers;
  }

  fail(problem: string): never {
    throw new Error([problem, ...this.trail.slice(0, PRESSES_MAX / 2)].join('\n'));
  }

  #listCardOffers(process: ProcessView): Offer[] {
    const { id, clientId, availableCommands, state, role } = process;
    const canSend = availableCommands.includes('send');
    const names = [
      ...availableCommands.filter((name) => name !== 'begin'),
      ...(canSend ? (['sendTombstone'] as const) : []),
    ];
    const faults = role === 'consumer' ? [] : (['loseResponse', 'loseRequest'] as const);
    const others = [
      ...availableCommands.filter((name) => name === 'begin'),
      ...(canSend ? (['startAuto', 'flush'] as const) : []),
      ...(state === 'dead' ? (['dismiss'] as const) : []),
    ];
    const input = { process: id };
    return [
      ...names.map((name) => this.#toOffer({ name, process, call: `producers.${name}`, input })),
      ...faults.map((kind) =>
        this.#toOffer({
          name: kind,
          process,
          call: 'faults.add',
          input: { match: { api: 'Produce', clientId }, action: { kind } },
        }),
      ),
      // A stepped flush waits for its messages.
      ...others.map(
        (name): Offer => [
          `${name}-${id}`,
          async () => void this.call(`producers.${name}`, input).catch(() => undefined),
        ],
      ),
    ];
  }

  readonly #toOffer = (action: RecipeAction): Offer => [
    action.message ? formatAction(action, 1, en.t) : getControlName(action),
    () => this.#perform(action),
  ];

  async #perform(action: RecipeAction): Promise<void> {
    const result = performAction(this.call, action);
    if (action.name === 'commit' || action.name === 'abort') result.catch(() => undefined);
    else await this.#lab.sim.settle(result).catch((error) => this.fail(String(error)));
  }

  #read(): Promise<RecipeProgress> {
    return this.#lab.sim.settle(readProgress(this.call, this.run)).catch((error) => this.fail(String(error)));
  }
}

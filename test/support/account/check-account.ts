/** Presses buttons in a lab on simulated time, and compares its account of them with `ButtonModel`. */

import { expect } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import type { MomentText } from '#core/lab-api/views/moment-views.ts';
import { DEFAULT_SETTINGS } from '../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { formatCaption } from '../../../renderer/features/story/format-caption.ts';
import { formatCondition, formatMoment } from '../../../renderer/features/story/moments/format-moment.ts';
import { createTranslator } from '../../../renderer/i18n/messages.svelte.ts';
import { sendRecords } from '../lab/send-records.ts';
import { SimLab } from '../lab/sim-lab.ts';
import { type Action, type Button, ButtonModel } from './button-model.ts';
import { checkNextAction } from './check-next-action.ts';

const { topic } = DEFAULT_SETTINGS;
const IDS = { producer: 'payment-service-1', processor: 'enricher-1' };
const TEMPLATE = { key: 'k', value: 'v', headers: [] };
const REQUEST_TIMEOUT_MS = 300;
/** The time between two clicks, in which a wrong moment could still follow the right ones. */
const CLICK_INTERVAL_MS = 300;
/** Most results arrive within this time, which saves a failed comparison. */
const RESPONSE_MS = 30;
const [en, ko] = [createTranslator(() => 'en'), createTranslator(() => 'ko')];

/** Plays actions after "Add producer". Checks the headline and the cards after each, and every slide at the end. */
export async function checkAccount(
  version: 1 | 2,
  actions: readonly Action[],
  hasProcessor = false,
): Promise<void> {
  const sim = await SimLab.start();
  const calls = createLabHandlers(sim.lab);
  const model = new ButtonModel(version, hasProcessor);
  const click = async (result: unknown, expected = model) => {
    await sim.settle(Promise.resolve(result));
    await sim.waitFor(() => checkPresent(calls, expected));
    await sim.settle(sleep(sim.lab.clock, CLICK_INTERVAL_MS));
  };
  sim.lab.cluster.control?.setTransactionVersion(version);
  await sim.settle(sim.lab.createTopic(topic, 1));
  const config = { 'request.timeout.ms': String(REQUEST_TIMEOUT_MS) };
  await click(
    calls['producers.start']({ ...DEFAULT_SETTINGS, transactionalId: IDS.producer, config }),
    new ButtonModel(version),
  );
  if (hasProcessor) {
    const output = { topic: 'receipts', transactionalId: IDS.processor };
    const input = { topic, groupId: 'enricher', isolation: 'read_committed', commitMode: 'manual' } as const;
    await click(calls['consumers.start']({ ...input, output }));
  }
  for (const action of actions) {
    model.apply(action);
    // A call can fail or wait for the broker. The model predicts the result.
    const result = press(calls, action).catch(() => undefined);
    await click(action.startsWith('broker') ? result : sleep(sim.lab.clock, RESPONSE_MS));
  }
  await sim.settle(checkPresent(calls, model));
  await sim.settle(checkSlides(calls, model));
}

async function press(calls: LabHandlers, action: Action): Promise<unknown> {
  const [processId, button] = action.split(' ') as [string, Button | 'crash' | 'start'];
  if (button === 'crash' || button === 'start') return calls[`broker.${button}`](null);
  const { clientId = '', settings } =
    (await calls['producers.list']({})).value.find(({ id }) => id === processId) ?? {};
  if (button === 'skip')
    return calls['transactions.skipToTimeout']({ transactionalId: settings?.transactionalId ?? '' });
  if (button === 'loseAck')
    await calls['faults.add']({ match: { api: 'Produce', clientId }, action: { kind: 'loseResponse' } });
  if (button === 'send' || button === 'loseAck')
    return sendRecords(calls, { process: processId, count: 1, template: TEMPLATE });
  return calls[`producers.${button === 'second' ? 'startSecondInstance' : button}`]({ process: processId });
}

function toHeadline(moment: MomentText | null): string | null {
  return moment && formatMoment(moment, en.t).headline;
}

/** Omits rebalances, which follow timers rather than buttons. */
async function listMoments(calls: LabHandlers) {
  return (await calls['story.moments']({ sinceSeq: 0 })).value.filter(({ name }) => name !== 'rebalance');
}

async function checkPresent(calls: LabHandlers, model: ButtonModel): Promise<void> {
  expect((await listMoments(calls)).map(toHeadline)).toEqual(model.slides.map(({ headline }) => headline));
  const { moment, condition } = await calls['story.headline']({ isLive: true });
  if (moment?.name !== 'rebalance')
    expect(toHeadline(moment)).toBe(model.slides.findLast(({ isTraffic }) => !isTraffic)?.headline);
  const conditions = model.listConditions(moment?.name === 'rebalance');
  if (condition === null) expect(conditions).toEqual([]);
  else expect(conditions).toContain(formatCondition(condition, en.t).split('.')[0]);
  const processes = (await calls['producers.list']({})).value;
  const cards = (await calls['diagrams.system']({}))?.clients.map(({ id, status, heldEpoch }, index) => ({
    name: id,
    status,
    epoch: heldEpoch?.epoch,
    replacedBy: heldEpoch?.replacedBy ?? undefined,
    calls: processes[index]?.availableCommands.filter((call) => ['send', 'commit', 'abort'].includes(call)),
  }));
  expect(cards).toEqual(model.listCards());
  await checkNextAction(calls);
}

/** Checks that each slide has the rewound headline, and a picture with nothing that happened later. */
async function checkSlides(calls: LabHandlers, model: ButtonModel): Promise<void> {
  const { steps = [] } = (await calls['story.read']({ subject: 'sandbox' })) ?? {};
  const isSummarised = steps.some(
    ({ narration }) => narration.kind === 'moment' && narration.name === 'routine',
  );
  for (const [index, { seq: at, name, isFault }] of (await listMoments(calls)).entries()) {
    const { moment, condition } = await calls['story.headline']({ at });
    const system = await calls['diagrams.system']({ at });
    const coordinator = system?.transactions.find(({ transactionalId }) => transactionalId === IDS.producer);
    const [lane] = (await calls['lanes.list']({ at, topics: [topic], recordsMax: 1 })).value;
    const shown = {
      epoch: coordinator?.producerEpoch,
      state: coordinator?.state,
      endOffset: lane?.logEndOffset,
    };
    expect(model.slides[index]).toMatchObject({ headline: toHeadline(moment), ...shown });
    const narration = steps.find(({ seq }) => seq === at)?.narration;
    if (isSummarised && !isFault && (narration?.kind !== 'moment' || narration.name === 'routine')) continue;
    expect(narration).toMatchObject({
      name,
      values: moment?.values,
      condition: condition && { values: condition.values },
    });
    const texts = [en, ko].flatMap((text) => Object.values(narration ? formatCaption(narration, text) : {}));
    expect(texts.join(' ')).not.toMatch(/[{}⟦⟪?]|NaN/);
  }
}

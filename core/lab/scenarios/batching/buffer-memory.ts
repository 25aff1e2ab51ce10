import type { LoadPlan, LoadResult } from '../../producers/load-plan.ts';
import { failureOf } from '../delivery/failure-of.ts';
import { begun, eventsOf, holdProduceRequests, keyless, send } from '../producing.ts';
import { type Scenario, TODAY } from '../scenario.ts';
import type { ScenarioStage } from '../scenario-stage.ts';

/** buffer.memory by default, bytes. */
const MEMORY = 33_554_432;
const VALUE_SIZE = 1_000_000;
/** Records of that size that fit, and one that does not. */
const FITTING = Math.floor(MEMORY / (VALUE_SIZE + 100));
const RECORDS = FITTING + 1;
const MAX_BLOCK_MS = 500;

const LOAD: LoadPlan = {
  count: RECORDS,
  keys: 'none',
  valueSize: VALUE_SIZE,
  valueKind: 'repeated',
  ratePerSecond: 0,
  inFlightMax: RECORDS,
};

/** C09: what waits to be sent takes memory; without any left, send() waits for max.block.ms. */
export const bufferMemory: Scenario = {
  id: 'buffer-memory',
  chapter: 'batching',
  claims: ['C09'],
  variants: [TODAY],
  steps: ['fill', 'freed'],
  question: ['grows', 'waits', 'drops'],
  run,
};

async function run(stage: ScenarioStage): Promise<void> {
  await stage.ask();
  await stage.step('fill', () => fill(stage));
  await stage.step('freed', () => freed(stage));
}

/** The broker stands still: the last record finds no memory, and fails after max.block.ms. */
async function fill(stage: ScenarioStage): Promise<void> {
  const topic = stage.topic('full');
  const process = await stage.producer({ name: topic, topic, config: { 'max.block.ms': `${MAX_BLOCK_MS}` } });
  // max.block.ms also limits the wait for metadata, which must therefore be cached before the load starts.
  await stage.eventually(
    async () => (await failureOf(send(process, keyless(1)))) === undefined,
    'The producer did not receive the topic metadata.',
  );
  const broker = holdProduceRequests(stage, process.clientId);
  const mark = stage.mark();
  const load = begun(process.request({ kind: 'load', load: LOAD }));
  const waits = (what: string) => () => {
    for (const event of stage.events(mark)) {
      if (event.type === 'producer.memoryWaited' && event.data.what === what) return event;
    }
    return undefined;
  };
  const waiting = await stage.eventually(waits('waiting'), 'No record waited for memory.');
  const exhausted = await stage.eventually(waits('exhausted'), 'No record gave up waiting for memory.');
  broker.free();
  const result = (await load) as unknown as LoadResult;
  const { availableBytes } = waiting.data;
  stage.facts['availableBytes'] = availableBytes;
  stage.answerIs('waits');
  const reserved = eventsOf(stage, mark, 'producer.batchCreated', topic).map((batch) => batch.reservedBytes);
  stage.check({
    claim: 'C09',
    id: 'memory',
    expected: String(MEMORY),
    observed: String(availableBytes + reserved.reduce((sum, bytes) => sum + bytes, 0)),
  });
  const blockedMs = exhausted.data.waitedMs;
  stage.facts['blockedMs'] = Math.round(blockedMs);
  stage.check({
    claim: 'C09',
    id: 'blocked',
    expected: `≥ ${MAX_BLOCK_MS} ms`,
    observed: `${Math.round(blockedMs)} ms`,
    ok: blockedMs >= MAX_BLOCK_MS,
  });
  stage.check({
    claim: 'C09',
    id: 'fits',
    expected: `${FITTING} acknowledged, 1 failed`,
    observed: `${result.acknowledged} acknowledged, ${result.failed} failed`,
    refs: [{ kind: 'process', process: process.id }],
  });
  stage.check({
    claim: 'C09',
    id: 'error',
    expected: 'BufferExhaustedException',
    observed: Object.keys(result.errors).join(', ') || 'none',
  });
}

/** The same with time to wait: the answer to the first batch frees its memory, and the last record goes on. */
async function freed(stage: ScenarioStage): Promise<void> {
  const topic = stage.topic('freed');
  const process = await stage.producer({ name: topic, topic });
  const broker = holdProduceRequests(stage, process.clientId);
  const mark = stage.mark();
  const load = begun(process.request({ kind: 'load', load: LOAD }));
  const seen = (): string =>
    stage
      .events(mark)
      .flatMap((event) => (event.type === 'producer.memoryWaited' ? [event.data.what] : []))
      .join(' ');
  await stage.eventually(() => seen() === 'waiting' && broker.held() > 0, 'No record waited for memory.');
  broker.free();
  const result = (await load) as unknown as LoadResult;
  stage.check({ claim: 'C09', id: 'granted', expected: 'waiting granted', observed: seen() });
  stage.check({
    claim: 'C09',
    id: 'all',
    expected: `${RECORDS} acknowledged, 0 failed`,
    observed: `${result.acknowledged} acknowledged, ${result.failed} failed`,
  });
}

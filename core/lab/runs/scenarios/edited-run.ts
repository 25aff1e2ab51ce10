/** Supports scenario runs with settings that the user has edited. Such a run asserts nothing and is not saved as progress. */

import { sleep } from '#core/base/clock.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { AnyEvent, EventBus } from '#core/events/event-bus.ts';
import type { Copy } from '#core/history/entities.ts';
import type { History } from '#core/history/history.ts';
import { PRESENT } from '#core/history/timeline.ts';
import {
  AWAITED_DELAY_MAX_MS,
  type LessonOutline,
  type LessonSettings,
  type TopicTotals,
} from '#core/lab-api/views/lesson-views.ts';
import type { ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { LabContext } from '../lab-context.ts';
import type { Run } from '../runner.ts';
import { ScenarioFailure } from './scenario-run.ts';

const POLL_MS = 250;
const STALL_TIMEOUT_MS = 5000;
/** The interval at which the coordinator checks for timed-out transactions. */
const TIMEOUT_CHECK_INTERVAL_MS = 10_000;

/** Thrown to end an edited run successfully before steps that cannot use the user's settings, such as a benchmark. */
export class EditedRunComplete extends Error {
  override readonly name = 'EditedRunComplete';
}

/**
 * Returns the requested values that differ from a lesson's, or null if there are none. Ignores unknown names and options.
 * @throws {ConfigException} If the producer rejects them.
 */
export function resolveEdits(
  { platform, cluster }: LabContext,
  { profile }: ScenarioVariant,
  { settings, parameters = {} }: LessonOutline,
  requested: LessonSettings,
): LessonSettings | null {
  const changed = Object.entries(requested).filter(([key, value]) => {
    const scripted = parameters[key]?.options.includes(value) ? parameters[key].value : settings[key];
    return scripted !== undefined && scripted !== value;
  });
  if (changed.length === 0) return null;
  const edits = Object.fromEntries(changed);
  const config = { ...settings, ...edits, 'bootstrap.servers': cluster.bootstrap };
  void new KafkaProducer({ platform, config, clientVersion: profile }).close(0);
  return edits;
}

/**
 * Rejects once an edited run stops advancing, because its script may wait for something that the user's settings prevent.
 * @param windowBus The bus on which steps are reported.
 * @throws {ScenarioFailure} If the run stalls.
 * @throws {TaskCancelledError} When the run stops.
 */
export async function rejectOnStall(
  run: Run,
  windowBus: EventBus,
  { settings, configEdits }: { readonly settings: LessonSettings; readonly configEdits: LessonSettings },
): Promise<never> {
  const { bus, clock, processes } = run.lab;
  const delays = Object.entries(settings).filter(([key]) => key.endsWith('.ms'));
  const delaysMs = delays
    .filter(([, value]) => Number(value) <= AWAITED_DELAY_MAX_MS)
    .map(
      ([key, value]) => Number(value) + (key === 'transaction.timeout.ms' ? TIMEOUT_CHECK_INTERVAL_MS : 0),
    );
  const limitMs = STALL_TIMEOUT_MS + Math.max(0, ...delaysMs);
  let idleMs = 0;
  const onEvent = ({ type, data }: AnyEvent): void => {
    if (type === 'scenario.changed' || (type === 'log.appended' && !isInternalTopic(data.topic))) idleMs = 0;
  };
  for (const source of [bus, windowBus]) run.onStop(source.subscribe(onEvent));
  while (idleMs < limitMs) {
    await sleep(clock, POLL_MS);
    run.task.throwIfCancelled();
    // Do not count process start-up as a stall, because it can be arbitrarily slow on a busy machine.
    if (!processes.all().some(({ state }) => state === 'starting')) idleMs += POLL_MS;
  }
  const [unawaited] =
    delays.find(([key, value]) => key in configEdits && Number(value) > AWAITED_DELAY_MAX_MS) ?? [];
  throw new ScenarioFailure('The scenario cannot continue with these settings.', unawaited);
}

/** Counts the outcomes of the writes to a topic. */
export function countWrites(history: History, topic: string): TopicTotals {
  const copies = history.partitions
    .list()
    .flatMap((partition) => (partition.topic === topic ? partition.copies : []));
  const isStored = (copy: Copy) => copy.partition.isOnLeader(copy, PRESENT);
  const stored = copies.filter(isStored);
  const entries = history.listEntries();
  return {
    topic,
    records: countRecords(stored),
    batches: stored.filter(({ append }) => append.marker === '').length,
    openRecords: countRecords(stored.filter((copy) => copy.partition.getStatus(copy, PRESENT) === 'open')),
    abortMarkers: stored.filter(({ append }) => append.marker === 'ABORT').length,
    truncatedRecords: countRecords(copies.filter((copy) => !isStored(copy))),
    deduplicated: entries.filter((entry) => entry.kind === 'deduplicated' && entry.partition.topic === topic)
      .length,
    failed: entries.filter((entry) => entry.kind === 'sendFailed' && entry.topic === topic).length,
  };
}

function countRecords(copies: readonly Copy[]): number {
  return copies.reduce((count, { append }) => count + (append.marker === '' ? append.recordCount : 0), 0);
}

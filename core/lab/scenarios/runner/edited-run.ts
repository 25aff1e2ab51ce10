/** Supports scenario runs with settings that the user has edited. Such a run asserts nothing and is not saved as progress. */

import { sleep } from '#core/base/clock.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { AnyEvent, EventBus } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import {
  AWAITED_DELAY_MAX_MS,
  type LessonOutline,
  type LessonSettings,
  type TopicTotals,
} from '#core/lab-api/views/lesson-views.ts';
import type { ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { LogTruncations } from '../../diagrams/log-truncations.ts';
import type { LabContext } from '../../runs/lab-context.ts';
import type { Run } from '../../runs/runner.ts';
import { ScenarioFailure } from './scenario-run.ts';

type Append = EventPayload<'log.appended'>;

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
export function countWrites(events: readonly AnyEvent[], topic: string): TopicTotals {
  const totals = { topic, truncatedRecords: 0, deduplicated: 0, failed: 0 };
  const truncations = new LogTruncations();
  let stored: Append[] = [];
  for (const event of events) {
    const { type, data } = event;
    if (!('topic' in data) || data.topic !== topic) continue;
    truncations.apply(event);
    const truncation = truncations.findLatest(event);
    if (truncation !== undefined) {
      const isLost = ({ partition, baseOffset }: Append) =>
        partition === truncation.partition && baseOffset >= truncation.missingFromOffset;
      totals.truncatedRecords += countRecords(stored.filter(isLost));
      stored = stored.filter((append) => !isLost(append));
    }
    if (type === 'log.appended') stored.push(data);
    if (type === 'log.duplicate') totals.deduplicated++;
    if (type === 'producer.batchCompleted' && data.error !== 'NONE') totals.failed++;
  }
  const markers = stored.filter(({ marker }) => marker !== '');
  const toKey = ({ partition, producerId }: Append) => `${partition} ${producerId}`;
  const lastMarkerOffsets = new Map(markers.map((marker) => [toKey(marker), marker.baseOffset]));
  const isOpen = (append: Append) =>
    append.isTransactional && append.baseOffset > (lastMarkerOffsets.get(toKey(append)) ?? -1);
  return {
    ...totals,
    records: countRecords(stored),
    batches: stored.length - markers.length,
    openRecords: countRecords(stored.filter(isOpen)),
    abortMarkers: markers.filter(({ marker }) => marker === 'ABORT').length,
  };
}

function countRecords(appends: readonly Append[]): number {
  return appends.reduce((count, { marker, recordCount }) => count + (marker === '' ? recordCount : 0), 0);
}

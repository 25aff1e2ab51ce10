import type { AnyEvent } from '#core/events/event-bus.ts';
import { Journal } from '#core/events/journal.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import { isUserVisibleEvent } from '../../consumers/consumer-client-id.ts';
import type { RecordedEvents } from '../../diagrams/recorded-events.ts';
import type { LabContext } from '../../runs/lab-context.ts';
import type { Run } from '../../runs/runner.ts';

const EVENTS_MAX = 50_000;
const LANE_RECORDS_MAX = 64;
/** After this time, lanes are recorded with whatever their consumers have received. */
const CATCH_UP_TIMEOUT_MS = 3000;

/** The events and lanes (partition views) of one run. Recording ends when the run stops, so later traffic cannot evict them. */
export class RunRecording {
  readonly #run: Run;
  readonly #journal: Journal;
  readonly #lanesByStep = new Map<string, readonly LaneView[]>();

  /** @param prefix The prefix of the run's topic names. */
  constructor(run: Run, prefix: string) {
    this.#run = run;
    this.#journal = new Journal(run.lab.bus, {
      eventsMax: EVENTS_MAX,
      accepts: (event) => isUserVisibleEvent(event) && !isUnrelated(run.lab, prefix, event),
    });
    run.onStop(() => this.#journal.close());
    // A load or benchmark later in the run would evict the requests that the diagrams show.
    run.onStop(run.lab.frames.pinNext());
  }

  /** The lab in which the run took place, which identifies its clients and epochs. */
  get lab(): Pick<LabContext, 'processes' | 'epochHistory'> {
    return this.#run.lab;
  }

  /** Returns the recorded events, oldest first. */
  read(): RecordedEvents {
    const events = this.#journal.since(0);
    return {
      isSeparateBroker: events.some(({ type }) => type === 'scenario.brokerReported'),
      events: events.map(unwrapBrokerEvent),
      isComplete: this.#journal.hasAllSince(0),
    };
  }

  /** Returns the lanes as they were at the end of a step. */
  getLanes(step: string): readonly LaneView[] {
    return this.#lanesByStep.get(step) ?? [];
  }

  /** Records the lanes of some topics once the lab's consumers have read all that they can. */
  async captureLanes(step: string, topics: readonly string[]): Promise<void> {
    const { cluster, lanes } = this.#run.lab;
    await this.#run.waitFor(async () => {
      const partitions = topics.flatMap((topic) => cluster.metadata.partitions(topic));
      const views = await Promise.all(partitions.map((log) => lanes.read(log, LANE_RECORDS_MAX)));
      this.#lanesByStep.set(step, views.map(markDuplicates));
      return views.every(hasCaughtUp);
    }, CATCH_UP_TIMEOUT_MS);
  }
}

/** Unwraps an event from a scenario's separate broker process, so that diagrams treat it like an event of the lab's broker. */
function unwrapBrokerEvent(event: AnyEvent): AnyEvent {
  return event.type === 'scenario.brokerReported' ? ({ ...event, ...event.data } as AnyEvent) : event;
}

/**
 * Marks the non-transactional batches that only repeat earlier records. A scenario gives each of its records a different key or
 * value, so equal contents prove a duplicate.
 */
function markDuplicates(lane: LaneView): LaneView {
  const seen = new Set<string>();
  const duplicates: Record<number, 'certain'> = {};
  for (const { baseOffset, records } of lane.batches.filter(({ verdict }) => verdict === 'plain')) {
    const contents = records.map(({ key, value }) => JSON.stringify([key, value]));
    if (contents.every((content) => seen.has(content))) duplicates[baseOffset] = 'certain';
    for (const content of contents) seen.add(content);
  }
  return { ...lane, duplicates };
}

function hasCaughtUp({ consumers, highWatermark }: LaneView): boolean {
  return consumers.every(({ position, blockingLso }) => blockingLso !== null || position >= highWatermark);
}

/** Returns true for the traffic of the sandbox, the demo and benchmarks. */
function isUnrelated({ cluster, processes }: LabContext, prefix: string, { data }: AnyEvent): boolean {
  if ('topic' in data) {
    return !data.topic.startsWith(prefix) && cluster.metadata.topic(data.topic)?.isInternal === false;
  }
  const source = processes
    .all()
    .find(({ id, clientId }) =>
      'process' in data ? data.process === id : 'clientId' in data && data.clientId === clientId,
    );
  return source !== undefined && source.workspace !== 'scenario';
}

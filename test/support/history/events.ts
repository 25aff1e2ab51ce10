import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload, EventType } from '#core/events/events.ts';
import type { ProcessLookup } from '#core/history/handlers/clients.ts';
import { History } from '#core/history/history.ts';

/** The partition that an `EventScript` writes to by default. */
export const ORDERS = { topic: 'orders', partition: 0 };

const NO_PRODUCER = { producerId: -1, producerEpoch: -1 };
const REQUEST = { clientId: 'A', connection: 1, transactionalId: null, partitions: [], ...NO_PRODUCER };

type Arrival = Partial<EventPayload<'frame.received'>> & { readonly nodeId?: number };

/** Returns the history of recorded events. */
export function replayHistory(
  events: readonly AnyEvent[],
  findProcessId: ProcessLookup = () => null,
): History {
  const history = new History(findProcessId);
  for (const event of events) history.add(event);
  return history;
}

/** Feeds hand-written events to a history, for cases that the simulated network cannot produce. A client.id is its own process ID. */
export class EventScript {
  readonly history = new History((clientId) => clientId);
  readonly #requests = new Map<
    number,
    { readonly nodeId: number | undefined; readonly data: EventPayload<'frame.received'> }
  >();

  /** Adds an event, and returns its position. Fields that the case does not depend on may be omitted. */
  add<T extends EventType>(type: T, data: Partial<EventPayload<T>>, nodeId?: number): number {
    const seq = this.history.last + 1;
    this.history.add({ seq, atMs: seq, nodeId, type, data } as AnyEvent);
    return seq;
  }

  /** Adds the arrival of a request, and returns its number. */
  receive(api: string, { nodeId, ...fields }: Arrival = {}): number {
    const frame = this.#requests.size + 1;
    const data = { ...REQUEST, frame, correlationId: frame, api, groupId: null, batches: [], ...fields };
    this.#requests.set(frame, { nodeId, data });
    this.add('frame.received', data, nodeId);
    return frame;
  }

  /** Adds the arrival of a one-record batch without a PID. */
  produce(value: string, crc: number, fields: Arrival = {}): number {
    const records = [{ key: null, value }];
    const batches = [{ ...ORDERS, crc, baseSequence: -1, lastSequence: -1, recordCount: 1, records }];
    return this.receive('Produce', { acks: 1, partitions: ['orders-0'], batches, ...fields });
  }

  /** Adds the append of one record or marker. */
  append(baseOffset: number, fields: Partial<EventPayload<'log.appended'>>): number {
    const end = baseOffset + 1;
    const offsets = {
      baseOffset,
      lastOffset: baseOffset,
      logEndOffset: end,
      highWatermark: end,
      lastStableOffset: end,
    };
    const data = { ...ORDERS, ...NO_PRODUCER, ...offsets, recordCount: 1, marker: '' as const, ...fields };
    return this.add('log.appended', data, this.#requests.get(fields.frame ?? 0)?.nodeId);
  }

  /** Adds the completion of a request. */
  respond(frame: number, fields: Partial<EventPayload<'frame.exchanged'>> = {}): number {
    const { nodeId, data } = this.#requests.get(frame) ?? {};
    const outcome = { responseSize: 1, errorCode: 0, partitionErrors: [] };
    return this.add('frame.exchanged', { ...data, correlationId: frame, ...outcome, ...fields }, nodeId);
  }

  /** Adds a state change of the transactional ID `tx`, whose PID is 1000. */
  changeState(
    to: string,
    producerEpoch: number,
    cause: string,
    fields: Partial<EventPayload<'txn.stateChanged'>> = {},
  ): number {
    const id = { transactionalId: 'tx', producerId: 1000 };
    return this.add('txn.stateChanged', { ...id, producerEpoch, to, cause, partitions: [], ...fields });
  }
}

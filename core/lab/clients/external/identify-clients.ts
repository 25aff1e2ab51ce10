import type { Cancel, Clock } from '#core/base/clock.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { Workspaces } from '../workspaces.ts';

/** A lookup lists all sockets of the machine, so the connections that open within this time share one. */
const LOOKUP_DELAY_MS = 500;
/** The system's list of sockets is not read atomically, so it can lack one while others open and close. */
const LOOKUPS_MAX = 3;
const LOOPBACK_PORT = /^(?:(?:::ffff:)?127\.[\d.]+|::1):(\d+)$/;

/** Resolves with the OS process IDs of local clients, by their port. It omits unknown ones, may omit any but the candidates, and never rejects. */
export type SocketOwnerLookup = (
  ports: readonly number[],
  candidates?: readonly number[],
) => Promise<ReadonlyMap<number, number>>;

/**
 * Publishes `connection.identified` for external clients on this machine. The Kafka protocol does not reveal which consumer and
 * producer belong to one application, but their OS process does.
 */
export function identifyClients(
  {
    bus,
    clock,
    workspaces,
  }: { readonly bus: EventBus; readonly clock: Clock; readonly workspaces: Workspaces },
  findOwners: SocketOwnerLookup,
): Cancel {
  /** The open connections whose owner is still sought. `clientId` is set by an external client's first request. */
  const pending = new Map<number, { readonly port: number; clientId?: string; lookupCount: number }>();
  let cancelLookup: Cancel | undefined;

  const listExternal = () =>
    [...pending].flatMap(([connection, { port, clientId }]) =>
      clientId ? { connection, port, clientId } : [],
    );

  function scheduleLookup(): void {
    cancelLookup ??= clock.schedule(LOOKUP_DELAY_MS, () => void lookUp());
  }

  async function lookUp(): Promise<void> {
    const clients = listExternal();
    const owners = clients.length === 0 ? undefined : await findOwners(clients.map(({ port }) => port));
    for (const { connection, port, clientId } of clients) {
      const osPid = owners?.get(port);
      const client = pending.get(connection);
      if (client === undefined) continue;
      if (osPid !== undefined || ++client.lookupCount === LOOKUPS_MAX) pending.delete(connection);
      if (osPid !== undefined) bus.publish('connection.identified', { connection, clientId, osPid });
    }
    cancelLookup = undefined;
    if (listExternal().length > 0) scheduleLookup();
  }

  const unsubscribe = bus.subscribe(({ type, data }) => {
    if (type === 'connection.opened') {
      const port = LOOPBACK_PORT.exec(data.remoteAddress)?.[1];
      if (port !== undefined) pending.set(data.connection, { port: Number(port), lookupCount: 0 });
    } else if (type === 'connection.closed') pending.delete(data.connection);
    else if (type === 'frame.exchanged') onRequest(data.connection, data.clientId);
  });

  function onRequest(connection: number, clientId: string | null): void {
    const client = pending.get(connection);
    if (client === undefined) return;
    if (clientId && !workspaces.isLabClient(clientId)) {
      client.clientId = clientId;
      scheduleLookup();
    } else pending.delete(connection);
  }

  return () => {
    unsubscribe();
    pending.clear();
    cancelLookup?.();
  };
}

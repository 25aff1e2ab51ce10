import type { Clock } from '#core/base/clock.ts';
import { MessageError } from '#core/base/message.ts';
import type { Listener, Network, NetworkSocket } from '#core/base/network.ts';
import { withTimeoutSignal } from '#core/base/task.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';

const CONNECT_TIMEOUT_MS = 10_000;
/** Slows down an application that reconnects in a busy loop, which would use up the machine's ports. */
const REJECTION_DELAY_MS = 20;

/** The value of `--database`. */
export type DatabaseAddress = { readonly host: string; readonly port: number };

/** A fault of the proxy. */
export interface ProxyRule {
  readonly phase: 'request' | 'response';
  /** The round trip at which it applies, counted over all connections from 1. */
  readonly nth: number;
  /**
   * - `disconnect`: closes that one connection.
   * - `hold`: forwards nothing more in that direction, on any connection.
   * - `holdOne`: forwards nothing more on that one connection.
   * - `reject`: closes all connections, and each new one.
   */
  readonly action: 'disconnect' | 'hold' | 'holdOne' | 'reject';
  readonly onApplied: () => void;
}

/** The position of the trial's history from which the proxy forwarded nothing more on a connection. */
export interface DatabaseFailure {
  readonly seq: number;
  /** The message that was not forwarded, or `outage` if all connections failed. */
  readonly lost: ProxyRule['phase'] | 'outage';
}

interface Link {
  readonly client: NetworkSocket;
  server?: NetworkSocket;
  awaitsResponse: boolean;
  /** Set once bytes were dropped, after which the connection can only close. */
  isBroken: boolean;
}

/**
 * A loopback TCP proxy to the user's database. It parses and stores nothing: a round trip is bytes from the application followed by
 * bytes from the database, which also works through TLS.
 */
export class DatabaseProxy {
  readonly address: DatabaseAddress;
  /** The number of responses so far. */
  roundTrips = 0;
  readonly failures: DatabaseFailure[] = [];
  /** Set if the database itself was unreachable, which is no fault of the application. */
  error: Error | undefined;
  readonly #network: Network;
  readonly #clock: Clock;
  readonly #bus: EventBus;
  readonly #links = new Set<Link>();
  #listener: Listener | undefined;
  #rule: (ProxyRule & { readonly afterRoundTrips: number }) | undefined;
  #outage: { readonly fromMs: number; toMs?: number } | undefined;

  constructor(
    { network, clock }: { network: Network; clock: Clock },
    address: DatabaseAddress,
    bus: EventBus,
  ) {
    this.address = address;
    this.#network = network;
    this.#clock = clock;
    this.#bus = bus;
  }

  /** The proxy's own port, or 0 before `listen`. */
  get port(): number {
    return this.#listener?.port ?? 0;
  }

  /** The duration of the latest outage so far. */
  get outageMs(): number {
    return this.#outage ? (this.#outage.toMs ?? this.#clock.monotonicMs()) - this.#outage.fromMs : 0;
  }

  async listen(): Promise<void> {
    this.#listener = await this.#network.listen(0, (client) => this.#accept(client));
  }

  /** @throws {MessageError} If the database accepts no connection. */
  async probe(): Promise<void> {
    (await this.#connect()).destroy();
  }

  setRule(rule: ProxyRule): void {
    this.#rule = { ...rule, afterRoundTrips: this.roundTrips + rule.nth - 1 };
  }

  /** Ends the fault, and closes the connections that it has broken. */
  removeRule(): void {
    this.#rule = undefined;
    if (this.#outage && this.#outage.toMs === undefined) {
      this.#outage.toMs = this.#clock.monotonicMs();
      this.#bus.publish('database.changed', { change: 'up' });
    }
    for (const link of this.#links) if (link.isBroken) this.#destroy(link);
  }

  async close(): Promise<void> {
    for (const link of this.#links) this.#destroy(link);
    await this.#listener?.close();
  }

  #accept(client: NetworkSocket): void {
    const link: Link = { client, awaitsResponse: false, isBroken: false };
    this.#links.add(link);
    client.onClose(() => this.#destroy(link));
    if (this.#outage !== undefined && this.#outage.toMs === undefined) this.#reject(link);
    else
      this.#connect().then(
        (server) => this.#join(link, server),
        (error: Error) => {
          this.error ??= error;
          client.destroy();
        },
      );
  }

  #connect(): Promise<NetworkSocket> {
    const { host, port } = this.address;
    return withTimeoutSignal(this.#clock, CONNECT_TIMEOUT_MS, async (signal) => {
      try {
        return await this.#network.connect(host, port, { signal });
      } catch (error) {
        const code = signal.aborted ? 'ETIMEDOUT' : String((error as { code?: string }).code);
        throw new MessageError(verifyMessage('verify.error.databaseUnreachable', { host, port, code }));
      }
    });
  }

  #join(link: Link, server: NetworkSocket): void {
    link.server = server;
    server.onClose(() => link.client.end());
    if (!this.#links.has(link)) server.destroy();
    for (const [phase, from, to] of [
      ['request', link.client, server],
      ['response', server, link.client],
    ] as const) {
      to.onDrain(() => from.resume());
      from.onBytes((chunk) => {
        this.#applyRule(link, phase);
        if (!link.isBroken && !to.write([Buffer.from(chunk)])) from.pause();
      });
    }
  }

  #applyRule(link: Link, phase: ProxyRule['phase']): void {
    const rule = this.#rule;
    // A greeting, a notification or the rest of a long response is no round trip.
    if (link.isBroken || (phase === 'response' && !link.awaitsResponse)) return;
    const isDue = rule?.phase === phase && this.roundTrips >= rule.afterRoundTrips;
    link.awaitsResponse = phase === 'request';
    if (phase === 'response') this.roundTrips++;
    if (!isDue) return;
    const change =
      rule.action === 'reject'
        ? 'down'
        : (`${phase}${rule.action === 'disconnect' ? 'Lost' : 'Held'}` as const);
    this.#bus.publish('database.changed', { change });
    this.#break(link, rule.action === 'reject' ? 'outage' : phase);
    rule.onApplied();
    if (rule.action === 'disconnect') this.removeRule();
    if (rule.action === 'holdOne') this.#rule = undefined;
    if (rule.action !== 'reject') return;
    this.#outage = { fromMs: this.#clock.monotonicMs() };
    for (const each of this.#links) this.#reject(each);
  }

  #reject(link: Link): void {
    this.#break(link, 'outage');
    this.#clock.schedule(REJECTION_DELAY_MS, () => this.#destroy(link));
  }

  /** Records the failure now, because an application can give up on a request long before it closes the connection. */
  #break(link: Link, lost: DatabaseFailure['lost']): void {
    if (!link.isBroken) this.failures.push({ seq: this.#bus.seq, lost });
    link.isBroken = true;
  }

  #destroy(link: Link): void {
    this.#links.delete(link);
    link.client.destroy();
    link.server?.destroy();
  }
}

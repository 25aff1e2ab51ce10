import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { findApiByKey } from '#core/protocol/api-registry.ts';
import { FrameSplitter, toFrame } from '#core/protocol/frame.ts';

const HOST = '127.0.0.1';
const FRAME_BYTES_MAX = 100 * 1024 * 1024;
const APIS_WITH_ADDRESSES = ['Metadata', 'FindCoordinator', 'DescribeCluster'];

type Phase = 'request' | 'response';

/** A fault on the connections to Kafka. */
export interface ProxyRule {
  /** The API's name, such as `Produce`. */
  readonly api: string;
  readonly phase: Phase;
  /** Limits the rule to requests whose bytes contain this text, and their responses. */
  readonly containing?: string;
  /**
   * - `hold`: delays the message, and those after it on its connection, until the fault is cleared. They are lost if the connection
   *   closes first.
   * - `drop`: discards the message and closes its connection.
   * - A function changes the message in place.
   */
  readonly action: 'hold' | 'drop' | ((frame: Buffer) => unknown);
  /** The number of messages that it applies to. Defaults to all of them. */
  readonly times?: number;
}

/** An installed rule. */
export interface ProxyFault {
  /** Resolves when the rule first applies. */
  readonly applied: Promise<unknown>;
  /** Removes the rule and delivers the held messages. */
  clear(): void;
}

interface ActiveRule extends ProxyRule {
  remaining: number;
  readonly events: EventTarget;
}

/** A loopback proxy to a single Kafka broker. It advertises its own port, so that only its own clients meet its faults. */
export class FaultProxy {
  readonly #brokerPort: number;
  readonly #server = createServer({ noDelay: true }, (client) => this.#accept(client));
  readonly #sockets = new Set<Socket>();
  readonly #rules: ActiveRule[] = [];

  private constructor(brokerPort: number) {
    this.#brokerPort = brokerPort;
  }

  /** Starts a proxy, on a free port, to the broker at `127.0.0.1:PORT`. */
  static async start(bootstrap: string): Promise<FaultProxy> {
    const proxy = new FaultProxy(Number(bootstrap.split(':')[1]));
    await once(proxy.#server.listen(0, HOST), 'listening');
    return proxy;
  }

  get bootstrap(): string {
    return `${HOST}:${this.#port}`;
  }

  get #port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  inject(rule: ProxyRule): ProxyFault {
    const active = { ...rule, remaining: rule.times ?? Infinity, events: new EventTarget() };
    this.#rules.push(active);
    return {
      applied: once(active.events, 'applied'),
      clear() {
        active.remaining = 0;
        active.events.dispatchEvent(new Event('cleared'));
      },
    };
  }

  /** Closes every connection, which loses the held messages. */
  disconnect(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  close(): void {
    this.disconnect();
    this.#server.close();
  }

  #accept(client: Socket): void {
    const broker = connect({ host: HOST, port: this.#brokerPort, noDelay: true });
    const requests = new Map<number, Buffer>();
    this.#forward('request', client, broker, (frame) => {
      requests.set(frame.readInt32BE(4), frame);
      return frame;
    });
    this.#forward('response', broker, client, (frame) => {
      const correlationId = frame.readInt32BE(0);
      const request = requests.get(correlationId) as Buffer;
      requests.delete(correlationId);
      return request;
    });
  }

  #forward(phase: Phase, from: Socket, to: Socket, getRequest: (frame: Buffer) => Buffer): void {
    const splitter = new FrameSplitter(FRAME_BYTES_MAX);
    let queue = Promise.resolve();
    const deliver = async (frame: Buffer): Promise<void> => {
      if (to.destroyed) return;
      const request = getRequest(frame);
      const api = findApiByKey(request.readInt16BE(0))?.name ?? '';
      if (phase === 'response' && APIS_WITH_ADDRESSES.includes(api)) this.#advertise(frame);
      const rule = this.#takeRule(api, phase, request);
      if (typeof rule?.action === 'function') rule.action(frame);
      if (rule?.action === 'drop') to.destroy();
      if (rule?.action === 'hold') await once(rule.events, 'cleared');
      if (!to.destroyed) to.write(Buffer.concat(toFrame([frame])));
    };
    this.#sockets.add(from);
    from.on('data', (chunk: Buffer) =>
      splitter.push(chunk, (frame) => {
        queue = queue.then(() => deliver(frame));
      }),
    );
    from.on('error', () => to.destroy());
    from.on('close', () => {
      this.#sockets.delete(from);
      to.destroy();
    });
  }

  #takeRule(api: string, phase: Phase, request: Buffer): ActiveRule | undefined {
    const rule = this.#rules.find(
      (each) =>
        each.remaining > 0 &&
        each.api === api &&
        each.phase === phase &&
        request.includes(each.containing ?? ''),
    );
    if (rule === undefined) return undefined;
    rule.remaining--;
    rule.events.dispatchEvent(new Event('applied'));
    return rule;
  }

  /** In every version of these responses, the port directly follows the host. */
  #advertise(response: Buffer): void {
    for (let at = response.indexOf(HOST); at >= 0; at = response.indexOf(HOST, at + 1)) {
      response.writeInt32BE(this.#port, at + HOST.length);
    }
  }
}

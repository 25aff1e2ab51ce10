/**
 * Derives who did what, and why, from the sandbox's buttons and Kafka's rules alone. It is the oracle of the history and the narrator, so
 * it must import nothing from the product.
 */

/** A button on a client's card. `loseAck` is "Lose next ACK" and then Send; `second` and `skip` concern the client's ID. */
export type Button =
  'send' | 'loseAck' | 'commit' | 'abort' | 'pause' | 'resume' | 'kill' | 'restart' | 'second' | 'skip';
export type Action = `${string} ${Button}` | 'broker crash' | 'broker start';

/** A headline, and what its picture shows of the producers' coordinator and partition. */
export interface Slide {
  readonly headline: string;
  readonly epoch: number;
  readonly state: string;
  readonly endOffset: number;
  /** True for a processor's output, which does not displace the user's own action from a live headline. */
  readonly isTraffic: boolean;
}

/** One life of a client. */
interface Instance {
  readonly name: string;
  readonly id: TransactionalId;
  process: 'running' | 'paused' | 'dead';
  client: 'starting' | 'ready' | 'inTransaction' | 'ending' | 'mustAbort' | 'fatal';
  epoch?: number;
  hasTimedOut?: boolean;
  replacedBy?: string;
  /** True if it had been replaced by the time of its latest error. */
  wasFenced?: boolean;
}

interface TransactionalId {
  readonly role: 'Producer' | 'Processor';
  epoch: number;
  state: string;
  endOffset: number;
  holder?: Instance;
  /** The records of the holder's open transaction. */
  openRecords: number;
}

const PRODUCERS_MAX = 3;

/** The instances of one transactional ID, which write to one partition, and optionally a processor that reads it. */
export class ButtonModel {
  readonly slides: Slide[] = [];
  readonly #version: 1 | 2;
  readonly #producers = createId('Producer');
  readonly #clients = new Map<string, Instance>();
  /** The committed records that the processor has not committed, and how often it has processed the first of them. */
  readonly #input = { records: 0, reads: 0 };
  #isBrokerDown = false;
  /** The call that waits for the broker. There is at most one, because no button decides which client reconnects first. */
  #waiting: { readonly caller: Instance; readonly run: () => void } | undefined;

  /** Begins after "Add producer" for A and, if wanted, "Add processor" for B. */
  constructor(version: 1 | 2, hasProcessor = false) {
    this.#version = version;
    this.#launch('A', this.#producers);
    if (hasProcessor) this.#launch('B', createId('Processor'));
  }

  /** Returns each card's status and epoch, and the producer calls that it offers. */
  listCards() {
    return [...this.#clients.values()].map((instance) => ({
      name: instance.name,
      status: getStatus(instance),
      epoch: instance.epoch,
      replacedBy: instance.replacedBy,
      calls: listCalls(instance),
    }));
  }

  /**
   * Returns the sentences of which one must begin the second line. Empty if there must be none.
   * @param isRebalance True if a rebalance of the processor, which follows a timer, has taken the headline.
   */
  listConditions(isRebalance: boolean): readonly string[] {
    if (this.#isBrokerDown) return ['No broker is running'];
    const { headline = '' } = this.slides.findLast(({ isTraffic }) => !isTraffic) ?? {};
    // The processor, which is B, uses both topics. Its output does not concern a headline about a producer.
    const concernsOutput = isRebalance || /\bB\b|^The (input|broker started)/.test(headline);
    return [...new Set([...this.#clients.values()].map(({ id }) => id))]
      .filter((id) => id.openRecords > 0 && (id === this.#producers || concernsOutput))
      .flatMap(({ holder }) =>
        holder && holder.process !== 'running'
          ? `The open transaction of ${this.#name(holder)} blocks the LSO`
          : [],
      );
  }

  listActions(): readonly Action[] {
    const ofClients = [...this.#clients.values()].flatMap((instance) =>
      this.#listButtons(instance).map((button): Action => `${instance.name} ${button}`),
    );
    return [...ofClients, this.#isBrokerDown ? 'broker start' : 'broker crash'];
  }

  apply(action: Action): void {
    const [name = '', button] = action.split(' ');
    const instance = this.#clients.get(name);
    if (instance !== undefined) this.#press(instance, button as Button);
    else {
      this.#isBrokerDown = button === 'crash';
      this.#show(this.#isBrokerDown ? 'The broker was killed.' : 'The broker started.');
      this.#waiting?.run();
      this.#waiting = undefined;
    }
    this.#process();
  }

  #listButtons(instance: Instance): readonly Button[] {
    const { name, id, process } = instance;
    const isProducer = id === this.#producers;
    const calls = listCalls(instance);
    const count = [...this.#clients.values()].filter((other) => other.id === id).length;
    const requests: (Button | false)[] = [
      ...calls,
      process === 'dead' && 'restart',
      name === 'A' && count < PRODUCERS_MAX && 'second',
    ];
    const local: (Button | false)[] = [
      process !== 'dead' && 'kill',
      process === 'paused' && 'resume',
      // A simulated pause stops only commands, not a poll loop or a retry.
      process === 'running' && isProducer && this.#waiting?.caller !== instance && 'pause',
    ];
    const onBroker: (Button | false)[] = [
      calls.includes('send') && !isStale(instance) && 'loseAck',
      hasOpenTransaction(instance) && (isProducer || process === 'dead') && 'skip',
    ];
    const mayRequest = !this.#isBrokerDown || (isProducer && this.#waiting === undefined);
    return [...(mayRequest ? requests : []), ...local, ...(this.#isBrokerDown ? [] : onBroker)].filter(
      (button) => button !== false,
    );
  }

  #press(instance: Instance, button: Button): void {
    const { name, id, client } = instance;
    const open = hasOpenTransaction(instance) ? ' Its transaction is still open.' : '';
    if (button === 'send' || button === 'loseAck') {
      instance.client = 'inTransaction';
      this.#request(instance, () => this.#write(instance, client === 'ready', button === 'loseAck'));
    } else if (button === 'commit' || button === 'abort') {
      instance.client = 'ending';
      this.#request(instance, () => this.#end(instance, button));
    } else if (button === 'restart') this.#launch(name, id);
    else if (button === 'second') this.#launch('ABCDEFGHJKLMNOPQRSTUVWXYZ'.charAt(this.#clients.size), id);
    else if (button === 'skip') {
      instance.hasTimedOut = true;
      this.#decide(instance, 'abort', ', because it timed out');
      this.#show(`The transaction of ${name} timed out and was aborted.`);
    } else if (button === 'resume') {
      instance.process = 'running';
      this.#show(`${id.role} ${name} was resumed.`);
    } else {
      instance.process = button === 'kill' ? 'dead' : 'paused';
      if (this.#waiting?.caller === instance) this.#waiting = undefined;
      this.#show(`${id.role} ${name} was ${button === 'kill' ? 'killed' : 'paused'}.${open}`);
    }
  }

  #request(caller: Instance, run: () => void): void {
    if (this.#isBrokerDown) this.#waiting = { caller, run };
    else run();
  }

  #launch(name: string, id: TransactionalId): void {
    const instance: Instance = { name, id, process: 'running', client: 'starting' };
    // A start has a slide of its own only if something happens before its epoch arrives.
    if (this.#isBrokerDown || id.openRecords > 0)
      this.#show(`${id.role} ${name} ${this.#clients.has(name) ? 'restarted' : 'is starting'}.`);
    this.#clients.set(name, instance);
    this.#request(instance, () => this.#initialize(instance));
  }

  #initialize(instance: Instance): void {
    const { name, id } = instance;
    const { holder, role } = id;
    const hasAborted = id.openRecords > 0;
    if (holder) holder.replacedBy = name;
    if (holder && hasAborted) {
      const by = holder.name === name ? `the new ${name}` : name;
      this.#decide(holder, 'abort', `, because ${by} is taking over`);
      this.#show(`The coordinator aborted ${this.#name(holder)}’s transaction for ${by}.`);
    }
    Object.assign(id, { holder: instance, state: 'Empty', epoch: id.epoch + 1 });
    Object.assign(instance, { client: 'ready', epoch: id.epoch });
    if (holder === undefined) this.#show(`${role} ${name} is ready to begin a transaction.`);
    else if (holder.name === name)
      this.#show(
        `${role} ${name} restarted, ${hasAborted ? 'which fenced its old epoch and aborted its transaction' : 'and its old epoch is fenced'}.`,
      );
    else if (holder.process === 'dead' || holder.client === 'fatal')
      this.#show(
        `${role} ${name} replaced ${holder.name}, whose epoch is fenced${hasAborted ? ' and whose transaction was aborted' : ''}.`,
      );
    else this.#show(`${name} fenced ${holder.name}, which is now a zombie.`);
  }

  #write(instance: Instance, isFirst: boolean, losesAck: boolean): void {
    const { name, id } = instance;
    if (isStale(instance)) {
      // Under TV1, a transaction's first request goes to the coordinator, whose rejection is fatal.
      this.#reject(instance, 'write', this.#version === 1 && isFirst ? 'fatal' : 'mustAbort');
      return;
    }
    append(id, 1);
    this.#show(`The broker stored a new record from ${name}.`);
    if (!losesAck) return;
    this.#show(`The ACK to ${name} was lost.`);
    this.#show(`Producer ${name} retried, and idempotence prevented a duplicate.`);
  }

  #end(instance: Instance, call: 'commit' | 'abort'): void {
    const { name, id, replacedBy } = instance;
    const { openRecords, role } = id;
    const input = this.#input;
    if (isStale(instance)) {
      // Under TV2, the coordinator takes an abort after a timeout for a retry.
      if (this.#version === 1 || replacedBy || call === 'commit') {
        this.#reject(instance, call, 'fatal');
        return;
      }
      this.#show(`The coordinator confirmed ${name}’s abort.`);
    } else {
      this.#decide(instance, call);
      if (call === 'abort') this.#show(`${role} ${name} aborted its transaction.`);
      else if (role === 'Producer') {
        input.records += openRecords;
        this.#show(`Producer ${name} committed its transaction.`);
      } else {
        const reads = input.reads === 2 ? 'twice' : `${input.reads} times`;
        this.#show(
          input.reads === 1
            ? `Processor ${name} committed its output and its offsets together.`
            : `The input was read ${reads} and its output committed once.`,
        );
        Object.assign(input, { records: 0, reads: 0 });
      }
    }
    Object.assign(instance, { client: 'ready', epoch: id.epoch, hasTimedOut: false });
  }

  /** @param reason Set if the coordinator acts against the producer, which raises the epoch under TV1 too. */
  #decide(owner: Instance, outcome: 'commit' | 'abort', reason = ''): void {
    const { id } = owner;
    const state = outcome === 'commit' ? 'Commit' : 'Abort';
    if (this.#version === 2 || reason !== '') id.epoch++;
    id.state = `Prepare${state}`;
    this.#show(`The coordinator decided to ${outcome} ${this.#name(owner)}’s transaction${reason}.`);
    Object.assign(id, { state: `Complete${state}`, openRecords: 0, endOffset: id.endOffset + 1 });
  }

  #reject(instance: Instance, call: string, result: Instance['client']): void {
    const { name, replacedBy, hasTimedOut } = instance;
    const takeover = hasTimedOut
      ? `it had timed out and ${replacedBy} has replaced it`
      : `${replacedBy} has replaced ${name}`;
    instance.client = result;
    instance.wasFenced = replacedBy !== undefined;
    this.#show(
      `The broker rejected ${name}’s ${call}, because ${replacedBy ? takeover : 'its transaction had timed out'}.`,
    );
  }

  /** Lets the processor write an output for each committed record that its transaction lacks. */
  #process(): void {
    const processor = [...this.#clients.values()].find(({ id }) => id !== this.#producers);
    const count = this.#input.records - (processor?.id.openRecords ?? 0);
    if (processor?.process !== 'running' || count === 0) return;
    const isRepeated = processor.id.openRecords === 0 && ++this.#input.reads > 1;
    processor.client = 'inTransaction';
    append(processor.id, count);
    if (isRepeated) this.#show('The first output was aborted, and B read the input again.');
    else this.#show(`The broker stored ${count === 1 ? 'a new record' : 'new records'} from B.`, true);
  }

  #name(instance: Instance): string {
    return this.#clients.get(instance.name) === instance ? instance.name : `the earlier ${instance.name}`;
  }

  #show(headline: string, isTraffic = false): void {
    const { epoch, state, endOffset } = this.#producers;
    this.slides.push({ headline, epoch, state, endOffset, isTraffic });
  }
}

function createId(role: TransactionalId['role']): TransactionalId {
  return { role, epoch: -1, state: 'Empty', endOffset: 0, openRecords: 0 };
}

function append(id: TransactionalId, count: number): void {
  Object.assign(id, {
    state: 'Ongoing',
    openRecords: id.openRecords + count,
    endOffset: id.endOffset + count,
  });
}

function isStale({ hasTimedOut, replacedBy }: Instance): boolean {
  return hasTimedOut === true || replacedBy !== undefined;
}

function hasOpenTransaction(instance: Instance): boolean {
  return instance.id.holder === instance && instance.id.openRecords > 0;
}

function listCalls({ id, process, client }: Instance): readonly Button[] {
  const calls: { readonly [state in Instance['client']]?: readonly Button[] } = {
    ready: ['send'],
    inTransaction: ['send', 'commit', 'abort'],
    mustAbort: ['abort'],
  };
  const offered = (process === 'running' && calls[client]) || [];
  return offered.filter((call) => call !== 'send' || id.role === 'Producer');
}

function getStatus({ process, client, replacedBy, hasTimedOut, wasFenced }: Instance): string {
  if (process !== 'running') return process === 'dead' ? 'killed' : 'paused';
  if (client === 'fatal') return wasFenced ? 'fenced' : 'failed';
  if (replacedBy) return 'zombie';
  if (hasTimedOut) return 'timedOut';
  return client === 'ready' ? 'running' : client === 'ending' ? 'inTransaction' : client;
}

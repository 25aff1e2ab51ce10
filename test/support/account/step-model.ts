/**
 * Derives each stop of one transaction from Kafka's rules alone: the messages that wait, the coordinator's state, the log and the
 * headlines. It is the oracle of stepping, so it must import nothing from the product.
 */

/** The transaction of client A: one record that it commits or aborts, or one input that it processes. */
export type Flow = 'commit' | 'abort' | 'processor';
/** `deliver`, `lose` and `timeOut` concern one message. `end` is A's Commit or Abort. */
export type StepAction = 'deliver' | 'lose' | 'timeOut' | 'end' | 'kill' | 'second' | 'crash';

interface Client {
  readonly name: string;
  /** The requests of its current call that have not succeeded. */
  apis: string[];
  isDead?: boolean;
  /** True while it retries after CONCURRENT_TRANSACTIONS. */
  isBlocked?: boolean;
}

interface Message {
  /** Undefined for the coordinator. */
  readonly client: Client | undefined;
  readonly api: string;
  readonly isRetry: boolean;
  phase: 'request' | 'response';
  isAbandoned?: boolean;
  /** The headline at the response of an EndTxn that decided nothing. */
  confirmation?: string;
}

type Result = 'ok' | 'concurrent' | 'oldEpoch' | 'notAdded';

const MARKERS = 'WriteTxnMarkers';
const NOUNS: { readonly [api: string]: string } = { Produce: 'write', [MARKERS]: 'marker request' };

/** One broker, client A with epoch 0, and possibly a second instance B. */
export class StepModel {
  /** The headlines since the last action. */
  headlines: string[] = [];
  waiting: Message[] = [];
  readonly log: string[] = [];
  state = 'Empty';
  epoch = 0;
  readonly #version: 1 | 2;
  readonly #role: string;
  readonly #a: Client;
  readonly #b: Client = { name: 'B', apis: ['InitProducerId'] };
  readonly #data = { epoch: 0, isOpen: false, isAdded: false };
  readonly #offsets = { ...this.#data };
  #call: 'commit' | 'abort';
  #hasEnded = false;
  #isReplaced = false;
  #hasMarkers = false;
  #hasDiedInCommit = false;

  constructor(version: 1 | 2, flow: Flow) {
    const apis = [
      'AddPartitionsToTxn',
      'Produce',
      ...(flow === 'processor' ? ['AddOffsetsToTxn', 'TxnOffsetCommit'] : []),
    ];
    this.#version = version;
    this.#role = flow === 'processor' ? 'Processor' : 'Producer';
    this.#call = flow === 'abort' ? flow : 'commit';
    this.#a = { name: 'A', apis: apis.filter((api) => version === 1 || !api.startsWith('Add')) };
    this.#sendNext(this.#a);
  }

  get canEnd(): boolean {
    return !this.#hasEnded && !this.#a.isDead && this.#a.apis.length === 0;
  }

  /** Returns the names of the messages that wait, oldest first. */
  listWaiting(): string[] {
    return this.waiting.map(({ client, api, phase, isAbandoned }) =>
      [client?.name, api, phase, isAbandoned && '(abandoned)'].filter(Boolean).join(' '),
    );
  }

  apply(action: StepAction, index: number): void {
    const message = this.waiting[index] as Message;
    this.headlines = [];
    if (action === 'deliver' || action === 'lose') this.waiting.splice(index, 1);
    if (action === 'deliver' && message.phase === 'request') this.#deliver(message);
    else if (action === 'deliver') this.#respond(message);
    else if (action === 'lose') this.#lose(message);
    else if (action === 'end') this.#end();
    else if (action === 'kill') this.#kill();
    else if (action === 'crash') this.#crash();
    else if (action === 'second') {
      this.#show(`${this.#role} B is starting.`);
      this.#sendNext(this.#b);
    } else {
      message.isAbandoned = true;
      this.#resend(message, `${this.#role} A timed out and sent its ${toNoun(message)} again.`);
    }
  }

  get #isCompleting(): boolean {
    return this.state.startsWith('Prepare');
  }

  get #outcome(): string {
    return this.state.endsWith('Commit') ? 'commit' : 'abort';
  }

  get #fate(): string {
    return `transaction will ${this.#outcome === 'commit' ? 'commit' : 'be aborted'}`;
  }

  #end(): void {
    this.#hasEnded = true;
    this.#a.apis = ['EndTxn'];
    this.#sendNext(this.#a);
  }

  #kill(): void {
    const own = this.waiting.find(({ client, phase }) => client !== this.#b && phase === 'request');
    const rest = own?.client ? `${toNoun(own)} is still on its way` : this.#fate;
    const open = this.state === 'Ongoing' ? ' Its transaction is still open.' : '';
    this.#show(`${this.#role} A was killed${own ? `, but its ${rest}.` : `.${open}`}`);
    this.#a.isDead = true;
    for (const message of this.waiting) message.isAbandoned ||= message.client === this.#a;
  }

  #crash(): void {
    this.#show('The broker was killed.');
    this.#show('The broker started.');
    for (const message of this.waiting.splice(0)) {
      const markers = `The new coordinator sent the ${this.#outcome.toUpperCase()} markers of A’s transaction.`;
      this.#resend(message, message.client ? `${this.#role} A sent its ${toNoun(message)} again.` : markers);
    }
  }

  #lose(message: Message): void {
    const { client, phase } = message;
    const sender = client?.name ?? 'the coordinator';
    const lost = phase === 'request' ? toNoun(message) : toResponseNoun(message);
    this.#show(`The ${lost} ${client ? (phase === 'request' ? 'from' : 'to') : 'for'} A was lost.`);
    if (phase === 'request') this.#resend(message, `The ${lost} was lost, so ${sender} sent it again.`);
    else
      this.#resend(
        message,
        `The ${client ? lost : 'response'} was lost, so ${sender} sent its ${toNoun(message)} again.`,
      );
  }

  #sendNext(client: Client): void {
    const [api] = client.apis;
    if (api === undefined) return;
    this.waiting.push({ client, api, phase: 'request', isRetry: false });
    const what = { Produce: 'a write to payments-0', EndTxn: `EndTxn to ${this.#call}` }[api] ?? api;
    this.#show(`${this.#role} ${client.name} sent ${what}.`);
  }

  #resend({ client, api }: Pick<Message, 'client' | 'api'>, headline: string): void {
    this.waiting.push({ client, api, phase: 'request', isRetry: true });
    this.#show(headline);
  }

  #deliver(message: Message): void {
    const { client, isAbandoned, api } = message;
    const wasCompleting = this.#isCompleting;
    const result = this.#handle(message);
    if (result !== 'ok') this.#fail(message, result);
    else {
      if (api === 'EndTxn' && isAbandoned && message.confirmation)
        this.#show('The delayed EndTxn from A changed nothing.');
      if (this.headlines.length === 0)
        this.#show(`The ${toNoun(message)} from ${client?.name} reached the broker.`);
      if (!isAbandoned) this.waiting.push({ ...message, phase: 'response' });
    }
    if (this.#isCompleting && !wasCompleting)
      this.waiting.push({ client: undefined, api: MARKERS, phase: 'request', isRetry: false });
  }

  #handle(message: Message): Result {
    const { api } = message;
    if (api === MARKERS) return this.#writeMarkers();
    if (api === 'InitProducerId') return this.#initialize();
    if (api === 'EndTxn') return this.#endTransaction(message);
    const partition = api.includes('Offset') ? this.#offsets : this.#data;
    if (partition.epoch > 0 && !api.startsWith('Add')) return 'oldEpoch';
    // A partition asks the coordinator only before the first write of a transaction.
    if (api.startsWith('Add') || !partition.isOpen) {
      const adds = api.startsWith('Add') || this.#version === 2;
      if (this.#isCompleting && (adds || this.epoch === 0)) return 'concurrent';
      if (this.epoch > 0) return 'oldEpoch';
      if (!adds && !partition.isAdded) return 'notAdded';
      if (api.startsWith('Add') && !partition.isAdded)
        this.#show(
          `The coordinator added ${partition === this.#data ? 'payments-0' : 'the group’s offsets'} to A’s transaction.`,
        );
      partition.isAdded = true;
      this.state = 'Ongoing';
    }
    if (api === 'TxnOffsetCommit') this.#show('The group coordinator stored A’s offsets as pending.');
    if (api === 'Produce') this.#append(message);
    partition.isOpen ||= !api.startsWith('Add');
    return 'ok';
  }

  #append({ isAbandoned, isRetry }: Message): void {
    if (this.log.length > 0) {
      this.#show(`${this.#role} A retried, and idempotence prevented a duplicate.`);
      return;
    }
    this.log.push(`${this.#role === 'Processor' ? 'done ' : ''}p-1 e0`);
    if (isAbandoned) this.#show('The broker stored a batch from A after its connection had closed.');
    else
      this.#show(
        isRetry
          ? `${this.#role} A retried, and the broker stored the batch once.`
          : 'The broker stored a new record from A.',
      );
  }

  #initialize(): Result {
    if (this.#isCompleting) return 'concurrent';
    this.#isReplaced = true;
    this.epoch++;
    this.state = this.state === 'Ongoing' ? 'PrepareAbort' : 'Empty';
    if (this.#isCompleting)
      this.#show('The coordinator decided to abort A’s transaction, because B is taking over.');
    else this.#show(`The coordinator assigned epoch ${this.epoch} to B.`);
    return this.#isCompleting ? 'concurrent' : 'ok';
  }

  #endTransaction(message: Message): Result {
    if (this.#version === 1 && this.epoch > 0) return 'oldEpoch';
    if (this.#isCompleting) return 'concurrent';
    if (this.state === 'Ongoing') {
      this.state = this.#call === 'commit' ? 'PrepareCommit' : 'PrepareAbort';
      this.epoch = this.#version - 1;
      this.#show(`The coordinator decided to ${this.#call} A’s transaction.`);
      return 'ok';
    }
    // Under TV2, the previous epoch is valid for a retry, and the coordinator takes a fenced producer's abort for one.
    if (this.state === 'Empty' || this.#outcome !== this.#call) return 'oldEpoch';
    message.confirmation = `The coordinator confirmed A’s ${this.#call}.`;
    return 'ok';
  }

  #writeMarkers(): Result {
    const marker = this.#outcome.toUpperCase();
    this.log.push(`${marker} e${this.epoch}`);
    for (const partition of [this.#data, this.#offsets])
      if (partition.isAdded) Object.assign(partition, { epoch: this.epoch, isOpen: false });
    const where = this.#offsets.isAdded ? 'Both partitions have' : 'payments-0 has';
    this.#show(
      this.#hasMarkers
        ? `The ${marker} marker was written again.`
        : `${where} the ${marker} marker of A’s transaction.`,
    );
    this.#hasMarkers = true;
    return 'ok';
  }

  #fail({ client = this.#a, api, isAbandoned }: Message, result: Result): void {
    const call = api === 'EndTxn' ? this.#call : api.includes('Offset') ? 'offset commit' : 'write';
    if (result === 'concurrent' && !isAbandoned) {
      client.isBlocked = true;
      if (client === this.#a) this.#show(`${this.#role} A must wait until its transaction is complete.`);
      else if (this.headlines.length === 0)
        this.#show(`${this.#a.isDead ? 'A is dead, but its' : 'A’s'} ${this.#fate}, so B must wait.`);
    } else if (result === 'oldEpoch' && this.#isReplaced) {
      this.#show(`The broker rejected A’s ${call}, because B has replaced A.`);
      // A rejected write is abortable, and a processor aborts by itself.
      if (api !== 'Produce' || isAbandoned || this.#role === 'Producer') return;
      this.#call = 'abort';
      this.#end();
    } else
      this.#show(
        api === 'EndTxn'
          ? 'The coordinator rejected the delayed EndTxn from A.'
          : `The ${call} from A returned an error.`,
      );
  }

  #respond(message: Message): void {
    const { client, isAbandoned, confirmation } = message;
    const late = this.waiting.find(
      (each) => client === this.#b && each.client === this.#a && each.phase === 'request',
    );
    if (client === undefined) this.#complete();
    else if (isAbandoned) this.#show(`The ${toResponseNoun(message)} could no longer reach A.`);
    else {
      if (late)
        this.#show(
          `A is ${this.#a.isDead ? 'dead' : 'fenced'}, but its ${toNoun(late)} is still on its way.`,
        );
      else if (client === this.#b && this.#hasDiedInCommit)
        this.#show('A is gone, but its transaction was committed.');
      else
        this.#show(confirmation ?? `${this.#role} ${client.name} received the ${toResponseNoun(message)}.`);
      client.apis.shift();
      this.#sendNext(client);
    }
  }

  #complete(): void {
    this.state = this.state.replace('Prepare', 'Complete');
    this.#hasDiedInCommit = this.#outcome === 'commit' && this.#a.isDead === true;
    this.#data.isAdded = this.#offsets.isAdded = false;
    this.#show(`The coordinator completed the ${this.#outcome} of A’s transaction.`);
    for (const client of [this.#a, this.#b].filter(({ isBlocked }) => isBlocked)) {
      const retry = { client, api: client.apis[0] ?? '' };
      client.isBlocked = false;
      this.#resend(retry, `The transaction is complete, and ${client.name} sent its ${toNoun(retry)} again.`);
    }
  }

  #show(headline: string): void {
    this.headlines.push(headline);
  }
}

function toNoun({ api }: Pick<Message, 'api'>): string {
  return NOUNS[api] ?? `${api} request`;
}

function toResponseNoun({ api }: Message): string {
  return api === 'Produce' ? 'ACK' : `${api} response`;
}

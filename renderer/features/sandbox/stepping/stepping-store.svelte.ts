import { isSameProducer } from '#core/base/same-producer.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import type { FaultsView } from '#core/lab-api/views/fault-views.ts';
import type { WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
import type { SystemClient } from '#core/lab-api/views/system-views.ts';
import { listClientOutputs } from '#core/lab-api/views/system-views.ts';
import type { LiveView } from '../../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import { useFaults } from '../../faults/feature.ts';
import type { SandboxAction } from '../next/sandbox-action.ts';

interface SteppedSandbox {
  readonly client: SystemClient | undefined;
  readonly pinnedProgramId: string | undefined;
  readonly headline: LiveView<unknown>;
  selectClient(client: SystemClient): void;
}

/** The Step by step switch, and the commands for waiting messages. Create it during component initialisation. */
export class SteppingStore {
  /** The process that a recipe's step asks the user to step. The switch then performs that step. */
  requestedId: string | undefined;
  readonly #faults = useFaults();
  readonly #labWindow: LabWindow;
  readonly #sandbox: SteppedSandbox;

  constructor(labWindow: LabWindow, sandbox: SteppedSandbox) {
    this.#labWindow = labWindow;
    this.#sandbox = sandbox;
  }

  get state(): FaultsView['stepping'] {
    return this.#faults.value.stepping;
  }

  /** The messages on screen, oldest first. */
  get waiting(): readonly WaitingMessage[] {
    return this.#labWindow.labStore.system.value?.protocol?.waiting ?? [];
  }

  /** Whether the switch is on or a fault rule holds a message. */
  get isActive(): boolean {
    return this.state.isOn || this.waiting.length > 0;
  }

  /** Whether the present of a sandbox with fault injection is on screen. */
  get isEnabled(): boolean {
    const { workspace, cursor, session } = this.#labWindow;
    return workspace === 'sandbox' && !cursor.isPast && !session.lacks('faults');
  }

  /** Switches stepping on for the selected producer, or off. */
  toggle(): Promise<void> {
    if (this.state.isOn) return this.show(this.#labWindow.session.call('faults.stopStepping', null));
    const { requestedId } = this;
    return this.#start(requestedId ?? this.#sandbox.client?.id, { isExclusive: requestedId !== undefined });
  }

  /**
   * Turns to a producer with another ID that the user has selected, unless a message waits or it writes the stepped processor's input.
   * Choosing the card of the stepped program pins it.
   */
  follow(processId: string): void {
    const { isOn, target } = this.state;
    const { clients = [] } = this.#labWindow.labStore.system.value ?? {};
    const [client, stepped] = [processId, target?.process].map((wanted) =>
      clients.find(({ id }) => id === wanted),
    );
    if (
      stepped?.role === 'processor' &&
      client &&
      listClientOutputs(client).includes(stepped.topics[0] ?? '')
    )
      return;
    if (!isOn || !this.isEnabled || !client?.role || client.role === 'consumer') return;
    const pinsTarget = client === stepped && processId === this.#sandbox.pinnedProgramId;
    // The state on screen can be outdated, so the lab decides whether stepping is still on.
    if (pinsTarget || (this.waiting.length === 0 && !this.#isStepped(client)))
      void this.#start(processId, { isTurn: true });
  }

  /** Acts on a message, and shows the result. */
  apply({ call, input }: SandboxAction): Promise<void> {
    const { session, labStore } = this.#labWindow;
    const stepped = labStore.system.value?.clients.findLast((client) => this.#isStepped(client));
    // The picture has the selected client's topics, and must show the result.
    if (stepped && !this.#isStepped(this.#sandbox.client)) this.#sandbox.selectClient(stepped);
    return this.show(session.call(call, input));
  }

  #isStepped(client: SystemClient | undefined): boolean {
    return (
      client !== undefined &&
      client.role !== 'consumer' &&
      isSameProducer({ ...client, process: client.id }, this.state.target)
    );
  }

  #start(processId: string | undefined, options: InputOf<'faults.startStepping'>): Promise<void> {
    const isPinned = this.#sandbox.pinnedProgramId !== undefined;
    return this.show(
      this.#labWindow.session.call('faults.startStepping', { process: processId, isPinned, ...options }),
    );
  }

  /** Shows the result of a call without waiting for its events. */
  async show(call: Promise<unknown>): Promise<void> {
    const { system, lanes, processes } = this.#labWindow.labStore;
    await this.#labWindow.attempt(() => call);
    const views = [system, this.#sandbox.headline];
    await Promise.all([...views, lanes, processes, this.#faults].map((view) => view.reload()));
    // The messages that a delivery causes, such as markers, arrive just after it.
    await Promise.all(views.map((view) => view.reload()));
  }
}

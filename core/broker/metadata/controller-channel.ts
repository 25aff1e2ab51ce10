import { type Clock, repeat } from '#core/base/clock.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { Scope } from '#core/base/scope.ts';
import type { ClusterState, ClusterStore } from '#core/log/directory/cluster-file.ts';
import type { Controller, MetadataImage } from '../controller/controller.ts';

/** Thrown when a paused, isolated or stopped broker calls the controller. */
export class ControllerUnreachableError extends Error {
  override readonly name = 'ControllerUnreachableError';
}

/**
 * A broker's link to the controller. While it is connected, calls are synchronous and each new image arrives
 * before the call that caused it returns. While it is disconnected, calls fail and the broker keeps its stale
 * image.
 * @see Kafka's `NodeToControllerChannelManager`, `BrokerLifecycleManager`
 */
export class ControllerChannel implements ClusterStore {
  readonly #controller: Controller;
  readonly #nodeId: number | undefined;
  readonly #scope = new Scope();
  #image: MetadataImage;
  #state: ClusterState;
  #isConnected = true;
  #isDelivering = false;
  #onImage: (image: MetadataImage) => void = () => undefined;

  /** @param nodeId Undefined for a single broker, whose ID is not known until its directory is open. */
  constructor(controller: Controller, nodeId?: number) {
    this.#controller = controller;
    this.#nodeId = nodeId;
    this.#image = controller.image;
    this.#state = this.#toLocalState(controller.image);
    this.#scope.add(controller.subscribe(() => this.#receive()));
  }

  /** @throws {ControllerUnreachableError} */
  get controller(): Controller {
    if (!this.#isConnected) throw new ControllerUnreachableError('the controller is unreachable');
    return this.#controller;
  }

  /** The cluster state last received, with this broker's `brokerConfigs`. */
  get state(): ClusterState {
    return this.#state;
  }

  /**
   * Changes configs or features through the controller. `brokerConfigs` applies to this broker.
   * @throws {ControllerUnreachableError}
   * @throws On an I/O error.
   */
  update(change: Partial<ClusterState>): void {
    const { controller } = this;
    const { members } = controller.image.state;
    const { brokerConfigs: configs, ...shared } = change;
    if (members === undefined || configs === undefined) controller.update(change);
    else {
      const brokers = members.brokers.map((broker) =>
        broker.nodeId === this.#nodeId ? { ...broker, configs } : broker,
      );
      controller.update({ ...shared, members: { ...members, brokers } });
    }
  }

  /**
   * Calls the controller. Returns undefined if it is unreachable or cannot write its file; the caller retries
   * later.
   */
  tryCall<T>(call: (controller: Controller) => T): T | undefined {
    return this.#isConnected ? ignoreDiskError(() => call(this.#controller)) : undefined;
  }

  /** Calls `listener` with the current image and with each later one. */
  listen(listener: (image: MetadataImage) => void): void {
    this.#onImage = listener;
    this.#deliver();
  }

  /** Sends heartbeats until the channel is closed. */
  startHeartbeats(clock: Clock, intervalMs: number): void {
    const nodeId = this.#nodeId;
    if (nodeId === undefined) return;
    this.#scope.add(
      repeat(clock, intervalMs, () => this.tryCall((controller) => controller.heartbeat(nodeId))),
    );
  }

  /** Interrupts or restores the link. Restoring it delivers the latest image. */
  setConnected(isConnected: boolean): void {
    this.#isConnected = isConnected;
    this.#receive();
  }

  /** Disconnects permanently. */
  close(): void {
    this.#scope.close();
    this.#isConnected = false;
  }

  #receive(): void {
    const { image } = this.#controller;
    if (!this.#isConnected || image === this.#image) return;
    this.#image = image;
    this.#state = this.#toLocalState(image);
    this.#deliver();
  }

  /** Calls the listener. If it changes the metadata, the new image is delivered after it returns. */
  #deliver(): void {
    if (this.#isDelivering) return;
    this.#isDelivering = true;
    try {
      for (let image: MetadataImage | undefined; image !== this.#image;) {
        image = this.#image;
        this.#onImage(image);
      }
    } finally {
      this.#isDelivering = false;
    }
  }

  #toLocalState({ state }: MetadataImage): ClusterState {
    const broker = state.members?.brokers.find(({ nodeId }) => nodeId === this.#nodeId);
    return broker === undefined ? state : { ...state, brokerConfigs: broker.configs };
  }
}

import type { Clock } from '#core/base/clock.ts';
import type { Broker } from '#core/broker/broker.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { ProcessManager } from '../producers/process-manager.ts';
import type { Workspaces } from '../workspaces.ts';

/** The parts of `Lab` that experiments use. */
export interface ExperimentContext {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly broker: Broker;
  readonly processes: ProcessManager;
  readonly workspaces: Workspaces;
}

import { FaultInjector, type FaultInjectorOptions } from '#core/faults/fault-injector.ts';
import { createTopicResolver, requireCapability } from '../cluster/cluster.ts';
import type { SandboxLab } from './sandbox-lab.ts';

/**
 * Creates a fault injector for the lab's cluster. The sandbox and each scenario run have their own.
 * Adding a rule requires the `faults` capability.
 */
export function createFaultInjector(
  { cluster, bus, frames }: Pick<SandboxLab, 'cluster' | 'bus' | 'frames'>,
  isExempt?: FaultInjectorOptions['isExempt'],
  isTarget?: FaultInjectorOptions['isTarget'],
): FaultInjector {
  const topics = createTopicResolver(cluster);
  return new FaultInjector({
    interceptor: {
      onRequest: (...hook) => requireCapability(cluster, 'faults').onRequest(...hook),
      onResponse: (...hook) => requireCapability(cluster, 'faults').onResponse(...hook),
    },
    bus,
    topics,
    isExempt,
    isTarget,
    // Store a held or delayed request now, so that the user can inspect it before it completes.
    onApplied: (exchange) =>
      frames.add({ ...exchange, response: null, responseFrame: null, tookMs: 0 }, topics),
  });
}

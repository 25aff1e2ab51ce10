import { ConfigException } from '#core/config/definition/config-exception.ts';
import type { Assignor, RebalanceProtocol } from './assignor.ts';
import { rangeAssignor } from './range-assignor.ts';
import { roundRobinAssignor } from './round-robin-assignor.ts';
import { cooperativeStickyAssignor, stickyAssignor } from './sticky-assignor.ts';

const PACKAGE = 'org.apache.kafka.clients.consumer';

/** The supported values of `partition.assignment.strategy`, by short name and by Java class name. */
const ASSIGNORS: ReadonlyMap<string, Assignor> = new Map([
  ['range', rangeAssignor],
  ['roundrobin', roundRobinAssignor],
  ['sticky', stickyAssignor],
  ['cooperative-sticky', cooperativeStickyAssignor],
  [`${PACKAGE}.RangeAssignor`, rangeAssignor],
  [`${PACKAGE}.RoundRobinAssignor`, roundRobinAssignor],
  [`${PACKAGE}.StickyAssignor`, stickyAssignor],
  [`${PACKAGE}.CooperativeStickyAssignor`, cooperativeStickyAssignor],
]);

/**
 * Returns the named assignors in order, without duplicates.
 * @throws {ConfigException} If a name is unknown.
 */
export function resolveAssignors(names: readonly string[]): readonly Assignor[] {
  return [
    ...new Set(
      names.map((name) => {
        const assignor = ASSIGNORS.get(name);
        if (assignor !== undefined) return assignor;
        throw ConfigException.invalidValue(
          'partition.assignment.strategy',
          names.join(','),
          `there is no assignor ${name}; give some of: ${[...ASSIGNORS.keys()].join(', ')}`,
        );
      }),
    ),
  ];
}

/**
 * Returns `cooperative` if every assignor supports it, otherwise `eager`.
 * @see Kafka's `ConsumerCoordinator`
 */
export function selectRebalanceProtocol(assignors: readonly Assignor[]): RebalanceProtocol {
  const isCooperative = assignors.every(({ protocols }) => protocols.includes('cooperative'));
  return assignors.length > 0 && isCooperative ? 'cooperative' : 'eager';
}

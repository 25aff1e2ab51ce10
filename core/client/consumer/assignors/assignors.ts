import { ConfigException } from '#core/config/definition/config-exception.ts';
import type { Assignor } from './assignor.ts';
import { rangeAssignor } from './range-assignor.ts';
import { roundRobinAssignor } from './round-robin-assignor.ts';

const PACKAGE = 'org.apache.kafka.clients.consumer';

/** The supported values of `partition.assignment.strategy`, by short name and by Java class name. */
const ASSIGNORS: ReadonlyMap<string, Assignor> = new Map([
  ['range', rangeAssignor],
  ['roundrobin', roundRobinAssignor],
  [`${PACKAGE}.RangeAssignor`, rangeAssignor],
  [`${PACKAGE}.RoundRobinAssignor`, roundRobinAssignor],
]);

/** Not implemented, but Kafka's default strategy list names it after the range assignor. */
const COOPERATIVE_STICKY = `${PACKAGE}.CooperativeStickyAssignor`;

/**
 * Returns the named assignors in order, without duplicates. Skips the cooperative sticky assignor unless it is the
 * first choice.
 * @throws {ConfigException} If an assignor is not supported.
 */
export function resolveAssignors(names: readonly string[]): readonly Assignor[] {
  const assignors = names
    .filter((name, index) => index === 0 || name !== COOPERATIVE_STICKY)
    .map((name) => {
      const assignor = ASSIGNORS.get(name);
      if (assignor !== undefined) return assignor;
      throw ConfigException.invalidValue(
        'partition.assignment.strategy',
        names.join(','),
        `Fencepost's consumer does not support ${name}. Use one of: ${[...ASSIGNORS.keys()].join(', ')}`,
      );
    });
  return [...new Set(assignors)];
}

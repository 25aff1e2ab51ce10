import type { Assignment } from '../assignment.ts';
import type { GroupSpec, ServerAssignor } from './assignor.ts';
import { assignRanges } from './range.ts';
import { assignUniformHeterogeneous, assignUniformHomogeneous } from './uniform.ts';

/** The built-in server-side assignors by name. Kafka also accepts custom Java classes. */
export const SERVER_ASSIGNORS: { readonly [name: string]: ServerAssignor } = {
  uniform: assignUniformly,
  range: assignRanges,
};

/** @see Kafka's `UniformAssignor` */
function assignUniformly(input: GroupSpec): ReadonlyMap<string, Assignment> {
  return input.isHomogeneous ? assignUniformHomogeneous(input) : assignUniformHeterogeneous(input);
}

import { expect, it } from 'vitest';
import { requireCapability } from '#core/lab/cluster/cluster.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';

it('returns a capability, and names the cluster and the capability if it is missing', async () => {
  const { cluster } = (await SimLab.start()).lab;
  const { faults, ...rest } = cluster;
  expect(requireCapability(cluster, 'faults')).toBe(faults);
  expect(() => requireCapability(rest, 'faults')).toThrow(
    `"faults" capability, which the cluster at ${cluster.bootstrap} does not have`,
  );
});

import { expect, it } from 'vitest';
import { changesCluster } from '#core/lab-api/client.ts';
import { type CallName, labContract } from '#core/lab-api/contract.ts';

/** The commands that act on the window, on files, on a temporary cluster or on the choice of the cluster. */
const ALLOWED_IN_THE_PAST =
  /^(recent|remote|connections|opened|snapshots|scenarios|lessons|verify|compare)\.|^(lab\.(reset|setBrokerCount|updateWindowSettings)|experiments\.(start|stop))$/;

it('changesCluster matches every command that a rewound window must not send, and no query', () => {
  const names = Object.keys(labContract) as CallName[];
  expect(names.filter(changesCluster)).toEqual(
    names.filter((name) => labContract[name].kind === 'command' && !ALLOWED_IN_THE_PAST.test(name)),
  );
});

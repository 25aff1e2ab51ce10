import { expect, it } from 'vitest';
import { formatMermaid } from '../../../../renderer/drawings/sequence/sequence-mermaid.ts';
import { SequenceLab } from '../../../support/lab/sequence-lab.ts';
import { t } from './view-builders.ts';

const HOSTILE = [
  'a;b\nend',
  '%%{init:{}}%%',
  '<img src=x>',
  '#35;&amp;',
  'wrap:x',
  'nowrap: x',
  '$$x$$',
  '"`',
  ' ',
];

it('draws requests, a lost ACK and notes, and keeps untrusted names inside their labels', async () => {
  const lab = await SequenceLab.start();
  const producer = await lab.startProducer({ transactionalId: 'pay' });
  await lab.run(producer, 'begin');
  await lab.addFault('Produce', { kind: 'loseResponse' });
  await lab.send(producer, 'A');
  const view = await lab.view(producer);
  const lines = formatMermaid(view, t).split('\n  ');
  expect(lines[0]).toBe('sequenceDiagram');
  expect(lines).toContain('participant P2 as Transaction coordinator<br/>pay');
  expect(lines).toContain('P1--xP0: ACK, offset 0<br/>ACK lost');
  expect(lines).toContainEqual(expect.stringMatching(/^Note over P1: Duplicate sequence 0/));

  // A leader that is replaced after the append returns an offset together with an error.
  const items = view.items.map((item) => (item.kind === 'response' ? { ...item, errorCode: 6 } : item));
  expect(formatMermaid({ ...view, items }, t)).toContain('NOT_LEADER_OR_FOLLOWER<br/>Response lost');

  for (const clientId of HOSTILE) {
    const clients = [{ clientId, processId: null, role: 'client', producerId: 0 } as const];
    const [, participant = '', ...rest] = formatMermaid({ ...view, clients }, t).split('\n  ');
    expect(rest).toEqual(lines.slice(2));
    const label = /^participant P0 as (.+)<br\/>PID 0$/.exec(participant)?.[1] ?? '';
    expect(label.replace(/#\d+;/g, '')).toMatch(/^[\w =]*$/);
    const decoded = label.replace(/#(\d+);/g, (_, code) => String.fromCodePoint(Number(code)));
    expect(decoded).toBe(clientId.replace('\n', ' '));
  }
});

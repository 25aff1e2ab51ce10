import type { InputOf } from '#core/lab-api/contract.ts';
import type { RecordTemplate } from '#core/lab-api/views/lab-views.ts';

type Name = 'producers.setRecords' | 'producers.send';
type Call = (name: Name, input: InputOf<'producers.setRecords'>) => unknown;
type Handlers = Record<Name, (input: InputOf<'producers.setRecords'>) => unknown>;

/** Edits a producer's records and presses Send. Without a `template`, the producer keeps its pattern. */
export async function sendRecords(
  lab: Call | Handlers,
  {
    template,
    ...input
  }: { readonly process: string; readonly count: number; readonly template?: RecordTemplate },
): Promise<void> {
  const call: Call = typeof lab === 'function' ? lab : (name, each) => lab[name](each);
  await call('producers.setRecords', { ...input, records: template && { template } });
  await call('producers.send', { process: input.process });
}

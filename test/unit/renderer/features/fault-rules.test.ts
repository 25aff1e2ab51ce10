import { expect, it } from 'vitest';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import { describeFault } from '../../../../renderer/features/faults/fault-rules.ts';
import { createTranslator } from '../../../../renderer/i18n/messages.svelte.ts';

const clientId = 'payment-service-A-2';

it.each([
  ['loseResponse', 'The next ACK to Producer A will be lost.'],
  ['disconnect', `client.id=${clientId} (A)`],
])('names the card that the fault %s applies to', (kind, text) => {
  const rule = { match: { api: 'Produce', clientId }, action: { kind } };
  const fault = { rule, phase: 'request', appliedCount: 0 } as Parameters<typeof describeFault>[0];
  const process = { id: 'A@2', role: 'producer', clientId } as ProcessView;
  expect(describeFault(fault, [process], createTranslator(() => 'en').t)).toContain(text);
});

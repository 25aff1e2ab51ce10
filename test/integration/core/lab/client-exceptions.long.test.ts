import { expect, it } from 'vitest';
import { StepLab } from '../../../support/lab/step-lab.ts';

it('reports a record that an abort discards without an error code', async () => {
  const lab = await StepLab.start();
  await lab.send();
  await lab.send();
  await lab.press('producers.abort', { process: 'A' });
  const { headline, body } = await lab.read();
  expect(headline).toContain('discarded');
  expect(body).toContain('TransactionAbortedException');
});

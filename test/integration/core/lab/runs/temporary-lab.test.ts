import { expect, onTestFinished, test, vi } from 'vitest';
import { startLab } from '#core/host/start-lab.ts';

test("a temporary lab shares neither the settings nor the scan worker of the user's lab", async () => {
  const running = await startLab({ port: 0 });
  onTestFinished(running.stop);
  // A lab that replaces another inherits its settings.
  await running.lab.restart?.(3);
  const { lab } = running;
  const close = vi.spyOn(lab.scanWorker, 'close');
  const temporary = await lab.startTemporaryLab({ brokerCount: 1, transactionVersion: 2 });
  await temporary.remove();
  expect(temporary.lab.state).not.toBe(lab.state);
  expect(close).not.toHaveBeenCalled();
});

/**
 * Entry point of a producer process. Runs a `KafkaProducer` that exchanges commands and reports with the lab over
 * IPC. Exits when the lab does.
 */
import { readSync } from 'node:fs';
import type { ProducerCommand, ProducerReport } from '#core/lab/clients/producers/producer-messages.ts';
import { ProducerWorker } from '#core/lab/clients/producers/producer-worker.ts';
import { NodeClock } from '#core/platform/node/node-clock.ts';
import { NodeCpuMeter } from '#core/platform/node/node-cpu-meter.ts';
import { NodeNetwork } from '#core/platform/node/node-network.ts';
import { NodeRandom } from '#core/platform/node/node-random.ts';
import { TERMINAL_SIGNALS } from './termination.ts';

const EXIT_DELAY_MS = 20;
/** On platforms without SIGSTOP and SIGCONT, the lab resumes a paused process by writing to this pipe. */
const PAUSE_FD = 3;

const platform = { clock: new NodeClock(), network: new NodeNetwork(), random: new NodeRandom() };
const report = (reported: ProducerReport, onSent?: () => void): void => {
  process.send?.(reported, undefined, undefined, onSent);
};
const worker = new ProducerWorker({
  ...platform,
  cpu: new NodeCpuMeter(),
  report,
  // Delay the exit so that pending output and reports are flushed.
  exit: (code) => setTimeout(() => process.exit(code), EXIT_DELAY_MS),
});

/** Blocks the event loop until the lab writes a byte or exits. */
function waitOnPipe(): void {
  readSync(PAUSE_FD, Buffer.alloc(1));
  report({ kind: 'resumed' });
}

process.on('message', (message: ProducerCommand | { readonly kind: 'pause' }) => {
  if (message.kind === 'pause') {
    report({ kind: 'paused' }, waitOnPipe);
    return;
  }
  worker.receive(message);
});
if (process.platform !== 'win32') process.on('SIGCONT', () => report({ kind: 'resumed' }));
process.on('disconnect', () => process.exit(0));
// The lab receives these too, and stops its own producers.
for (const signal of TERMINAL_SIGNALS) process.on(signal, () => undefined);

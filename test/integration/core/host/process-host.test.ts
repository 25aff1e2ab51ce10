import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Json } from '#core/events/events.ts';
import { ProcessHost } from '#core/host/process-host.ts';
import type { LaunchedProcess, ProcessExit } from '#core/lab/clients/producers/launcher.ts';
import { repositoryPath } from '../../../support/system/files.ts';
import { hasFeature, requireFeature } from '../../../support/system/system-features.ts';

const program = repositoryPath('test/support/beating-child.mjs');
const hasSignals = hasFeature('signals');

const waitFor = (assertion: () => void) => vi.waitFor(assertion, { timeout: 30_000, interval: 10 });

class RecordingListener {
  beats = 0;
  isBlocking = false;
  readonly lines: string[] = [];
  exit: ProcessExit | undefined;
  onMessage(message: Json): void {
    if (message === 'blocking') this.isBlocking = true;
    else this.beats = (message as { readonly beat: number }).beat;
  }
  onLine(text: string, stream: string): void {
    this.lines.push(`${stream}: ${text}`);
  }
  onExit(exit: ProcessExit): void {
    this.exit = exit;
  }
}

async function launch(pauseMethod: 'signal' | 'pipe') {
  const host = new ProcessHost({ program, pauseMethod });
  onTestFinished(() => host.close());
  const listener = new RecordingListener();
  const child = await host.launch(listener);
  await waitFor(() => expect(listener.beats).toBeGreaterThan(0));
  return { host, witness: listener, child };
}

/** Starts another process and waits until it has sent ten heartbeats, giving a paused process the same chance to run. */
async function runControlProcess(): Promise<void> {
  const { witness: listener, child } = await launch('pipe');
  await waitFor(() => expect(listener.beats).toBeGreaterThan(10));
  child.kill();
}

describe.each([...(hasSignals ? (['signal'] as const) : []), 'pipe' as const])(
  'a process paused by %s',
  (method) => {
    it('does not run until it is resumed', async () => {
      const { witness: listener, child } = await launch(method);
      await child.pause();
      // A pause by pipe takes effect only when the child has read the request.
      if (method === 'pipe') await waitFor(() => expect(listener.isBlocking).toBe(true));
      else await runControlProcess();
      const { beats } = listener;
      await runControlProcess();
      expect(listener.beats).toBe(beats);
      await child.resume();
      await waitFor(() => expect(listener.beats).toBeGreaterThan(beats + 3));
    });

    it('can be killed while paused', async () => {
      const { witness: listener, child } = await launch(method);
      await child.pause();
      child.kill();
      await waitFor(() => expect(listener.exit).toEqual({ code: null, signal: 'SIGKILL' }));
      child.kill();
      await child.resume();
    });

    it('handles queued messages only after it is resumed', async () => {
      const { witness: listener, child } = await launch(method);
      await child.pause();
      child.send({ print: 'at last\n' });
      await runControlProcess();
      expect(listener.lines).toEqual([]);
      await child.resume();
      await waitFor(() => expect(listener.lines).toEqual(['stdout: at last']));
    });
  },
);

describe('OS process state', () => {
  it('shows state T for a paused process, and another state after it resumes', async (context) => {
    requireFeature(context, 'procfs');
    const { child } = await launch('signal');
    expect(await child.pause()).toBe('T');
    expect(readProcState(child)).toBe('T');
    await child.resume();
    expect(readProcState(child)).not.toBe('T');
  });
});

describe('process output', () => {
  it('delivers lines before the exit event, including a truncated unterminated last line', async () => {
    const { witness: listener, child } = await launch('pipe');
    child.send({ print: 'one\ntw' });
    child.send({ print: 'o\nand ' });
    child.send({ complain: 'oops\n' });
    child.send({ print: 'x'.repeat(5_000) });
    child.send({ exit: 7 });
    await waitFor(() => expect(listener.exit).toEqual({ code: 7, signal: null }));
    const out = listener.lines.filter((line) => line.startsWith('stdout'));
    expect(out.slice(0, 2)).toEqual(['stdout: one', 'stdout: two']);
    expect(out[2]).toHaveLength('stdout: '.length + 2_000);
    expect(listener.lines).toContain('stderr: oops');
  });
});

describe('closing the host', () => {
  it('kills running and paused processes and rejects new launches', async () => {
    const { host, witness: listener, child } = await launch(hasSignals ? 'signal' : 'pipe');
    const other = new RecordingListener();
    await host.launch(other);
    await child.pause();
    await host.close();
    await waitFor(() => expect([listener.exit?.signal, other.exit?.signal]).toEqual(['SIGKILL', 'SIGKILL']));
    await expect(host.launch(new RecordingListener())).rejects.toThrow('closing');
  });
});

function readProcState(child: LaunchedProcess): string {
  const stat = readFileSync(`/proc/${child.osPid}/stat`, 'utf8');
  return stat[stat.lastIndexOf(')') + 2] ?? '';
}

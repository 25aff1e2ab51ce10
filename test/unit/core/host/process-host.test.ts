import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { ProcessHost } from '#core/host/process-host.ts';
import type { LaunchedProcess, ProcessExit } from '#core/lab/producers/launcher.ts';
import type { Json } from '#core/observe/events.ts';
import { requireFeature } from '../../../support/system-features.ts';

const program = {
  path: fileURLToPath(new URL('../../../support/beating-child.mjs', import.meta.url)),
  execArgv: [],
};
const hasSignals = process.platform !== 'win32';

const waitFor = (assertion: () => void) => vi.waitFor(assertion, { timeout: 30_000, interval: 10 });

class Witness {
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

/** One host serves several tests: its watchdog takes a second to start from sources. */
const hosts = new Map<string, ProcessHost>();
afterAll(async () => {
  for (const host of hosts.values()) await host.close();
});

async function launch(freezesBy: 'signal' | 'pipe') {
  const host = hosts.get(freezesBy) ?? new ProcessHost({ program, freezesBy });
  hosts.set(freezesBy, host);
  const witness = new Witness();
  const child = await host.launch(witness);
  await waitFor(() => expect(witness.beats).toBeGreaterThan(0));
  return { host, witness, child };
}

/** Starts another process and waits until it has sent ten heartbeats, giving a paused process the same chance to run. */
async function runControlProcess(): Promise<void> {
  const { witness, child } = await launch('pipe');
  await waitFor(() => expect(witness.beats).toBeGreaterThan(10));
  child.kill();
}

describe.each([...(hasSignals ? (['signal'] as const) : []), 'pipe' as const])(
  'a process frozen by %s',
  (by) => {
    it('does nothing until it is thawed', async () => {
      const { witness, child } = await launch(by);
      await child.freeze();
      // A pause by pipe takes effect only when the child has read the request.
      if (by === 'pipe') await waitFor(() => expect(witness.isBlocking).toBe(true));
      else await runControlProcess();
      const { beats } = witness;
      await runControlProcess();
      expect(witness.beats).toBe(beats);
      await child.thaw();
      await waitFor(() => expect(witness.beats).toBeGreaterThan(beats + 3));
    });

    it('is killed while frozen', async () => {
      const { witness, child } = await launch(by);
      await child.freeze();
      child.kill();
      await waitFor(() => expect(witness.exit).toEqual({ code: null, signal: 'SIGKILL' }));
      child.kill();
      await child.thaw();
    });

    it('obeys messages only after the thaw', async () => {
      const { witness, child } = await launch(by);
      await child.freeze();
      child.send({ print: 'at last\n' });
      await runControlProcess();
      expect(witness.lines).toEqual([]);
      await child.thaw();
      await waitFor(() => expect(witness.lines).toEqual(['stdout: at last']));
    });
  },
);

describe('the system', () => {
  it('shows state T for a paused process, and another state after it resumes', async (context) => {
    requireFeature(context, 'linux');
    const { child } = await launch('signal');
    expect(await child.freeze()).toBe('T');
    expect(stateInProc(child)).toBe('T');
    await child.thaw();
    expect(stateInProc(child)).not.toBe('T');
  });
});

describe('output', () => {
  it('arrives line by line, whole, with its last unfinished line, before the exit', async () => {
    const { witness, child } = await launch('pipe');
    child.send({ print: 'one\ntw' });
    child.send({ print: 'o\nand ' });
    child.send({ complain: 'oops\n' });
    child.send({ print: 'x'.repeat(5_000) });
    child.send({ exit: 7 });
    await waitFor(() => expect(witness.exit).toEqual({ code: 7, signal: null }));
    const out = witness.lines.filter((line) => line.startsWith('stdout'));
    expect(out.slice(0, 2)).toEqual(['stdout: one', 'stdout: two']);
    expect(out[2]).toHaveLength('stdout: '.length + 2_000);
    expect(witness.lines).toContain('stderr: oops');
  });
});

describe('closing the host', () => {
  it('ends every process, frozen ones too, and refuses new ones', async () => {
    const { host, witness, child } = await launch(hasSignals ? 'signal' : 'pipe');
    const other = new Witness();
    await host.launch(other);
    await child.freeze();
    await host.close();
    await waitFor(() => expect([witness.exit?.signal, other.exit?.signal]).toEqual(['SIGKILL', 'SIGKILL']));
    await expect(host.launch(new Witness())).rejects.toThrow('closing');
  });
});

function stateInProc(child: LaunchedProcess): string {
  const stat = readFileSync(`/proc/${child.osPid}/stat`, 'utf8');
  return stat[stat.lastIndexOf(')') + 2] ?? '';
}

import { type ChildProcess, fork } from 'node:child_process';
import type { Message } from '#core/base/message.ts';
import { TaskCancelledError, type TaskProgress } from '#core/base/task.ts';
import { NotALogError } from '#core/inspect/read/partition-files.ts';
import type { RunningScan, ScanWorker } from '#core/inspect/scan/scan-worker.ts';
import type { OffsetSummaryOptions } from '#core/inspect/summary/offset-summary.ts';
import type { OffsetSummaryView } from '#core/inspect/views/summary-views.ts';
import { resolveChildProgram } from './entries.ts';

/** An IPC message to the scan process. */
export type ScanProcessRequest =
  | { readonly kind: 'summary'; readonly id: number; readonly options: OffsetSummaryOptions }
  | { readonly kind: 'cancel'; readonly id: number };

/** An IPC message from the scan process. */
export type ScanReport =
  | { readonly kind: 'progress'; readonly id: number; readonly progress: TaskProgress }
  | { readonly kind: 'done'; readonly id: number; readonly summary: OffsetSummaryView }
  | { readonly kind: 'failed'; readonly id: number; readonly name: string; readonly message: Message };

/** Heap limit of the scan process, excluding read buffers. */
const HEAP_MB_MAX = 192;
const IDLE_TIMEOUT_MS = 20_000;

interface PendingScan {
  readonly resolve: (summary: OffsetSummaryView) => void;
  readonly reject: (error: Error) => void;
  readonly onProgress: (progress: TaskProgress) => void;
}

/**
 * Runs log scans in a child process that starts on demand and stops when idle. Unlike a worker thread, a process
 * isolates the lab from crashes caused by untrusted files and loads native addons normally.
 */
export class ProcessScanWorker implements ScanWorker {
  readonly #pending = new Map<number, PendingScan>();
  #child: ChildProcess | undefined;
  #idleTimer: NodeJS.Timeout | undefined;
  #nextId = 1;
  #isClosed = false;

  startSummary(
    options: OffsetSummaryOptions,
    onProgress: (progress: TaskProgress) => void,
  ): RunningScan<OffsetSummaryView> {
    const id = this.#nextId++;
    const result = new Promise<OffsetSummaryView>((resolve, reject) => {
      if (this.#isClosed) {
        reject(new TaskCancelledError());
        return;
      }
      this.#pending.set(id, { resolve, reject, onProgress });
      this.#send({ kind: 'summary', id, options });
    });
    return { result, cancel: () => this.#cancel(id) };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#failAll(new TaskCancelledError());
    this.#stopChild();
  }

  #cancel(id: number): void {
    const pending = this.#pending.get(id);
    if (pending === undefined) return;
    // Reject immediately, because the scan process may finish before it receives the cancellation.
    pending.reject(new TaskCancelledError());
    this.#send({ kind: 'cancel', id });
  }

  #send(request: ScanProcessRequest): void {
    clearTimeout(this.#idleTimer);
    this.#child ??= this.#start();
    // Ignore errors from a closing channel; the exit is reported separately.
    this.#child.send(request, () => undefined);
  }

  #start(): ChildProcess {
    const child = fork(resolveChildProgram('scan'), [], {
      execArgv: [`--max-old-space-size=${HEAP_MB_MAX}`],
      env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    // A scan must not keep the lab alive. The child exits when its IPC channel closes.
    child.unref();
    child.channel?.unref();
    child.on('message', (report) => this.#receive(report as ScanReport));
    child.on('error', (error) => this.#handleExit(child, error));
    child.on('exit', () => this.#handleExit(child, new Error('The process that reads log files has ended.')));
    return child;
  }

  #receive(report: ScanReport): void {
    const pending = this.#pending.get(report.id);
    if (pending === undefined) return;
    if (report.kind === 'progress') {
      pending.onProgress(report.progress);
      return;
    }
    this.#pending.delete(report.id);
    if (report.kind === 'done') pending.resolve(report.summary);
    else pending.reject(deserializeError(report));
    if (this.#pending.size === 0) this.#startIdleTimer();
  }

  #startIdleTimer(): void {
    this.#idleTimer = setTimeout(() => this.#stopChild(), IDLE_TIMEOUT_MS);
    this.#idleTimer.unref();
  }

  #handleExit(child: ChildProcess, error: Error): void {
    if (this.#child !== child) return;
    this.#child = undefined;
    this.#failAll(error);
  }

  #failAll(error: Error): void {
    for (const { reject } of this.#pending.values()) reject(error);
    this.#pending.clear();
  }

  #stopChild(): void {
    clearTimeout(this.#idleTimer);
    const child = this.#child;
    this.#child = undefined;
    child?.kill('SIGKILL');
  }
}

/** Reconstructs an error thrown in the scan process. */
function deserializeError({ name, message }: Extract<ScanReport, { kind: 'failed' }>): Error {
  if (name === 'TaskCancelledError') return new TaskCancelledError();
  if (name === 'NotALogError') return new NotALogError(message);
  return new Error(message.text);
}

import { type Message, MessageError } from '#core/base/message.ts';
import type { Lab } from '#core/lab/lab.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import { type OutputRecord, ROWS } from '../observation.ts';
import { findInputIds } from '../workload.ts';
import type { TrialInput, TrialOutput } from './ends.ts';
import type { Instance } from './instance.ts';
import type { CommandRunner } from './user-commands.ts';

const RETRY_MS = 500;
/** A slow command is followed by a pause of a few times its duration, so that reading does not take the application's CPU time. */
const PAUSE = { factor: 3, msMax: 2_000 };

/** The part of a trial on which its `--read` command depends. */
interface Reader {
  readonly lab: Lab;
  readonly commands: CommandRunner;
  readonly current: Instance;
  readonly input: TrialInput;
  readonly isStarting: boolean;
}

/** Observes stored rows with the user's `--read` command, which runs beside the trial. A failed read observes nothing. */
export class CommandOutput implements TrialOutput {
  output: readonly OutputRecord[] = [];
  observedMs = Number.NEGATIVE_INFINITY;
  /** Set while the command fails. */
  failure: { readonly sinceMs: number; readonly reason: Message } | undefined;
  readonly #reader: Reader;
  readonly #failureMsMax: number;
  readonly #rowCounts = new Map<string, number>();
  #isReading = false;
  #nextMs = 0;
  #error: Error | undefined;

  /** @param failureMsMax The time for which the command may keep failing. It may always fail while the application starts. */
  constructor(reader: Reader, failureMsMax: number) {
    this.#reader = reader;
    this.#failureMsMax = failureMsMax;
  }

  refresh(staleMs: number): void {
    if (this.#error !== undefined) throw this.#error;
    if (this.#isReading || this.observedMs > staleMs || this.#reader.lab.clock.monotonicMs() < this.#nextMs)
      return;
    this.#isReading = true;
    this.#read()
      .catch((error: Error) => {
        this.#error = error;
      })
      .finally(() => {
        this.#isReading = false;
      });
  }

  async #read(): Promise<void> {
    const { lab, commands, current, isStarting } = this.#reader;
    const startedMs = lab.clock.monotonicMs();
    const { stdout, failure: reason } = await commands.run('read', current.placeholders);
    const endedMs = lab.clock.monotonicMs();
    if (reason !== undefined) {
      this.failure = { sinceMs: isStarting ? endedMs : (this.failure?.sinceMs ?? startedMs), reason };
      this.#nextMs = endedMs + RETRY_MS;
      if (endedMs - this.failure.sinceMs < this.#failureMsMax) return;
      throw new MessageError(verifyMessage('verify.error.readFails', { reason }));
    }
    this.#nextMs = endedMs + Math.min(PAUSE.factor * (endedMs - startedMs), PAUSE.msMax);
    const rows = stdout.map((line, offset) => ({
      topic: ROWS,
      partition: 0,
      offset,
      key: null,
      value: Buffer.from(line).toString('latin1'),
    }));
    this.#publishNewRows(rows.map((row) => this.#findId(row)));
    this.output = rows;
    this.observedMs = startedMs;
    this.failure = undefined;
  }

  /** @throws {MessageError} If the row cannot be counted as an effect of this trial. */
  #findId(row: OutputRecord): string | undefined {
    const [id, other] = findInputIds(row);
    if (other !== undefined) throw new MessageError(verifyMessage('verify.error.severalIds'));
    if (id !== undefined && !this.#reader.input.isReleased(id))
      throw new MessageError(verifyMessage('verify.error.staleRows', { id, tmp: '{tmp}' }));
    return id;
  }

  #publishNewRows(ids: readonly (string | undefined)[]): void {
    const { lab, current } = this.#reader;
    const counts = new Map<string, number>();
    for (const id of ids) {
      if (id === undefined) continue;
      const count = (counts.get(id) ?? 0) + 1;
      counts.set(id, count);
      if (count <= (this.#rowCounts.get(id) ?? 0)) continue;
      this.#rowCounts.set(id, count);
      lab.bus.publish('command.observed', { kind: 'stored', id, clientId: current.clientId });
    }
  }
}

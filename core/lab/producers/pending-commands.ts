import type { Json } from '#core/events/events.ts';
import type { LabError } from '#core/lab-api/lab-error.ts';
import { createCommandError, createProcessEndedError } from './process-errors.ts';
import type { AcknowledgedRecord, ProducerReport } from './producer-messages.ts';

/** The result of a successful command. */
export interface ProducerCommandResult {
  readonly acknowledged: readonly AcknowledgedRecord[];
  readonly result: Json;
}

interface PendingCommand {
  readonly resolve: (result: ProducerCommandResult) => void;
  readonly reject: (error: LabError) => void;
}

/** Correlates the commands sent to a producer process with their responses. */
export class PendingCommands {
  readonly #process: string;
  readonly #waiting = new Map<number, PendingCommand>();
  #nextId = 1;

  /** @param process The process label, used in error messages. */
  constructor(process: string) {
    this.#process = process;
  }

  /** Sends a command with a new ID and resolves when the process responds. */
  send(sendWithId: (id: number) => void): Promise<ProducerCommandResult> {
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      sendWithId(id);
    });
  }

  settle({ id, failure, acknowledged, result }: Extract<ProducerReport, { kind: 'done' }>): void {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (failure === null) waiting?.resolve({ acknowledged, result });
    else waiting?.reject(createCommandError(this.#process, failure));
  }

  /** Rejects all pending commands after the process has exited. */
  rejectAll(): void {
    for (const { reject } of this.#waiting.values()) reject(createProcessEndedError(this.#process));
    this.#waiting.clear();
  }
}

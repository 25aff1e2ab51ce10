import { isDiskError } from '#core/base/disk-error.ts';
import { describeError, type Message, MessageError } from '#core/base/message.ts';
import type { Task } from '#core/base/task.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import type { FindingCode } from '#core/lab-api/views/diagnosis-views.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';

/** Maximum number of partitions that one check reads. */
const READS_MAX = 200;
/** The number of concurrent reads, which overlaps the round trips to a remote cluster. */
const CONCURRENT_READS = 8;
/** A check ends after this many failures, because each can take a request timeout. */
const FAILURES_MAX = 16;

/** Runs the reads of a diagnosis within limits, and records which checks are incomplete and why. */
export class Coverage {
  readonly skipped: { readonly codes: FindingCode[]; readonly reason: Message }[] = [];
  readonly #task: Task;

  constructor(task: Task) {
    this.#task = task;
  }

  /**
   * Records why checks were skipped or incomplete. Checks with the same reason share an entry, and a check is listed once
   * per message key.
   */
  skip(codes: readonly FindingCode[], reason: Message): void {
    const similar = this.skipped.filter((each) => each.reason.key === reason.key);
    const added = codes.filter((code) => !similar.some((each) => each.codes.includes(code)));
    const same = similar.find((each) => each.reason.text === reason.text);
    if (same) same.codes.push(...added);
    else if (added.length > 0) this.skipped.push({ codes: added, reason });
  }

  /**
   * Returns the result of a read, or undefined if the source fails to provide it.
   * @throws {TaskCancelledError}
   */
  async read<T>(codes: readonly FindingCode[], read: () => Promise<T>): Promise<T | undefined> {
    await this.#task.yieldIfDue();
    try {
      return await this.#task.race(read());
    } catch (error) {
      if (!(error instanceof MessageError || error instanceof DecodeError || isDiskError(error))) throw error;
      this.skip(codes, describeError(error));
      return undefined;
    }
  }

  /** Like `read`, for a bounded number of items, the most important first. Returns the successful results in order. */
  async readEach<Item, T>(
    codes: readonly FindingCode[],
    items: readonly Item[],
    read: (item: Item) => Promise<T>,
  ): Promise<T[]> {
    const results: T[] = [];
    let count = 0;
    while (count < Math.min(items.length, READS_MAX) && count - results.length < FAILURES_MAX) {
      const chunk = items.slice(count, count + CONCURRENT_READS);
      for (const result of await Promise.all(chunk.map((item) => this.read(codes, () => read(item)))))
        if (result !== undefined) results.push(result);
      count += chunk.length;
    }
    if (count < items.length)
      this.skip(codes, diagnosisMessage('diagnosis.skip.limit', { count, total: items.length }));
    return results;
  }
}

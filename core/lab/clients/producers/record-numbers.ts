import { BoundedMap } from '#core/base/bounded-map.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { Numbering } from '#core/lab-api/experiment/experiment.ts';
import type { ProducerSettings, RecordName } from '#core/lab-api/views/lab-views.ts';
import { Checkpoint } from './checkpoint.ts';
import type { LabProcess } from './lab-process.ts';

/** The number of transactional IDs, and of topics, whose record numbers are kept. */
export const NUMBERED_IDS_MAX = 1000;

/**
 * Of two partitions, every key `<letter>-1` reaches the first, where one producer's open transaction blocks another's record. With the
 * first four letters, `<letter>-2` reaches the second, so that a short transaction has two markers.
 */
const LETTERS = 'xgnakpqtz';

/** The `{x}` of one producer, which no other producer of its topic has. */
type Series = { readonly topic: string; readonly letter: string };

interface Progress {
  series?: Series | undefined;
  readonly numbers: Checkpoint;
  /** The newest instance, which alone can commit. */
  holder?: LabProcess;
  isCommitting?: boolean;
}

/**
 * Names the sandbox's records, so that two are alike only if one repeats the other. Each producer of a topic has a letter (`{x}`). The
 * instances of a transactional ID share theirs, and continue after its last committed number (`{n}`), as from an application's checkpoint.
 */
export class RecordNumbers {
  readonly #byId = new BoundedMap<string, Progress>(NUMBERED_IDS_MAX);
  /** The series of the processes without a transactional ID. */
  readonly #byProcess = new WeakMap<LabProcess, Series>();
  /** The number of letters that each topic has used. */
  readonly #letterCounts = new BoundedMap<string, number>(NUMBERED_IDS_MAX);

  /** Returns each transactional ID with its last committed number and its series. */
  list(): [string, number, Series | undefined][] {
    return [...this.#byId].map(([id, { numbers, series }]) => [id, numbers.decided, series]);
  }

  /** Restores the result of `list` from an earlier launch. An ID without a series gets a new letter. */
  restore(numbers: readonly (readonly [string, number, Series | undefined])[]): void {
    for (const [id, committed, series] of numbers)
      this.#byId.set(id, { numbers: new Checkpoint(committed), series });
  }

  /** Returns each topic with the number of letters that it has used. */
  listLetterCounts(): [string, number][] {
    return [...this.#letterCounts];
  }

  /** Makes a new transactional ID continue another's records after the last committed one. */
  copy(fromId: string, toId: string): void {
    const { numbers, series } = this.#byId.get(fromId) ?? {};
    if (numbers && !this.#byId.has(toId))
      this.#byId.set(toId, { numbers: new Checkpoint(numbers.decided), series });
  }

  /** Returns where a producer with these settings would continue. */
  describe({ topic, transactionalId: id }: ProducerSettings): Numbering {
    const { numbers, series } = (id === null ? undefined : this.#byId.get(id)) ?? {};
    const letter = series?.topic === topic ? series.letter : undefined;
    return { letterCount: this.#letterCounts.get(topic) ?? 0, letter, number: numbers?.decided };
  }

  /** Takes over the result of `describe` from another lab. A transactional ID that this lab knows keeps its own progress. */
  adopt({ topic, transactionalId: id }: ProducerSettings, { letterCount, letter, number }: Numbering): void {
    this.reserveLetters(topic, letterCount);
    if (id !== null && number !== undefined && !this.#byId.has(id))
      this.restore([[id, number, letter === undefined ? undefined : { topic, letter }]]);
  }

  /** Marks a topic's first `count` letters as used. */
  reserveLetters(topic: string, count: number): void {
    this.#letterCounts.set(topic, Math.max(count, this.#letterCounts.get(topic) ?? 0));
  }

  /** Frees the letters of a deleted topic that no process writes to. */
  forgetTopic(topic: string): void {
    this.#letterCounts.delete(topic);
    for (const progress of this.#byId.values())
      if (progress.series?.topic === topic) progress.series = undefined;
  }

  /** Makes a process without a transactional ID keep its letter and its numbers in a topic that already has its records. */
  moveSeries(process: LabProcess, topic: string): void {
    const { letter } = this.#byProcess.get(process) ?? {};
    if (letter === undefined) return;
    this.#byProcess.set(process, { topic, letter });
    this.reserveLetters(topic, LETTERS.indexOf(letter) + 1);
  }

  /** Returns the record after which an initialised process continues. Without a transactional ID, that is its own last record. */
  takeOver(holder: LabProcess): RecordName {
    const { transactionalId: id, topic, consumer } = holder.settings;
    if (holder.workspace !== 'sandbox' || consumer?.role === 'consumer')
      return { letter: LETTERS.charAt(0), number: holder.generatedCount };
    const progress = id === null ? undefined : this.#byId.get(id);
    const earlier = id === null ? this.#byProcess.get(holder) : progress?.series;
    const series = earlier?.topic === topic ? earlier : this.#startSeries(topic);
    // Numbering restarts with a new letter. If the first record were y-4, records y-1 to y-3 would seem lost.
    const checkpoint = progress?.numbers ?? (series === earlier ? holder.ownNumbers : undefined);
    const number = checkpoint?.findStart(holder.settings) ?? 0;
    if (id === null) this.#byProcess.set(holder, series);
    else {
      this.#byProcess.delete(holder);
      this.#byId.set(id, { numbers: new Checkpoint(number), holder, series });
    }
    return { letter: series.letter, number };
  }

  /** After the last letter come x2, g2, and so on. */
  #startSeries(topic: string): Series {
    const index = this.#letterCounts.get(topic) ?? 0;
    this.#letterCounts.set(topic, index + 1);
    const round = Math.floor(index / LETTERS.length) + 1;
    return { topic, letter: `${LETTERS[index % LETTERS.length]}${round === 1 ? '' : round}` };
  }

  /** Forgets every letter and number. */
  clear(): void {
    this.#byId.clear();
    this.#letterCounts.clear();
  }

  handle({ type, data }: AnyEvent): void {
    if (type === 'txn.stateChanged') {
      const progress = this.#byId.get(data.transactionalId);
      if (progress === undefined) return;
      const { numbers, holder } = progress;
      numbers.follow(data, holder?.generatedCount);
      if (holder?.settings.transactionalId === data.transactionalId)
        holder.listCheckpoint.follow(data, holder.listPosition);
      if (data.to === 'Dead') this.#byId.delete(data.transactionalId);
    } else if (type === 'process.belief') {
      // On a remote cluster, the producer's report is the only evidence of a commit.
      for (const [id, progress] of this.#byId) {
        const { holder, isCommitting } = progress;
        if (holder?.id !== data.process || holder.settings.transactionalId !== id) continue;
        if (isCommitting && data.state === 'READY') {
          progress.numbers.report(holder.generatedCount);
          holder.listCheckpoint.report(holder.listPosition);
        }
        progress.isCommitting = data.state === 'COMMITTING_TRANSACTION';
      }
    }
  }
}

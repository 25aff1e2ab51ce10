import { createContext, untrack } from 'svelte';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import {
  compareSeverity,
  type DiagnosisView,
  ERROR_TEXT_MAX,
  type FindingView,
} from '#core/lab-api/views/diagnosis-views.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { BackgroundJob } from '../../../app/connection/background-job.svelte.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';
import { nextFrame } from '../../../ui/next-frame.ts';
import { isPartitionProblem } from './partition-problems.ts';

const LOCAL_INTERVAL_MS = 2_000;
const REMOTE_INTERVAL_MS = 15_000;
/** Limits repeated diagnoses to about 1/20 of the elapsed time. */
const IDLE_FACTOR = 20;
const TYPING_PAUSE_MS = 300;

/** The diagnosis of the selected source. Unlike a `LiveView`, it is polled, because findings also arise as time passes. */
export class DiagnosisStore {
  tab: 'state' | 'error' | 'config' = $state('state');
  /** The pasted error that each diagnosis explains. */
  errorText = $state('');
  result: DiagnosisView | null = $state.raw(null);
  /** Unlike the job's own failure, this stays on screen during an automatic retry. */
  failure: LabFailure | null = $state.raw(null);
  job = $state.raw(new BackgroundJob());
  /** True if the latest run is an automatic refresh, which shows no progress bar. */
  isAutoRefresh = $state(false);
  /** Whether each group of findings is open, which outlasts a visit to another screen. */
  readonly openGroups = new Map<string, boolean>();
  readonly #window: Pick<LabWindow, 'session' | 'source'>;
  /** The latest job, or undefined once stopped. Results of other jobs are discarded. */
  #active: BackgroundJob | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Identifies the kind of outage of the selected remote cluster. Undefined if there is none. */
  readonly #outage = $derived.by(() => {
    return this.#window.source.pollFailure?.localizable.message.key;
  });

  /** Must be called while a component initialises. */
  constructor(labWindow: Pick<LabWindow, 'session' | 'source'>) {
    this.#window = labWindow;
    // Discard the result when an outage begins or ends, even if it is not on screen. This runs before `watch` restarts.
    $effect.pre(() => {
      void this.#outage;
      untrack(() => this.clear());
    });
  }

  /** Keeps the result up to date while the calling component is mounted. */
  watch(): void {
    $effect(() => {
      // Reading these restarts the updates when the source or its outage changes.
      const { at } = this.#window.source.ref;
      void this.#outage;
      // Only the present can be diagnosed.
      if (at !== undefined || this.#window.session.connectionState !== 'connected') return;
      untrack(() => void this.run({ isAutoRefresh: this.result !== null }));
      return () => this.#stop();
    });
  }

  /** Diagnoses the source, superseding a run in progress. Updates then continue unless the user cancels. */
  async run({ verifiesFiles = false, isAutoRefresh = false } = {}): Promise<void> {
    const { session, source } = this.#window;
    this.#stop();
    const job = new BackgroundJob();
    this.job = job;
    this.#active = job;
    this.isAutoRefresh = isAutoRefresh;
    if (!isAutoRefresh) this.failure = null;
    const version = this.#filesVersion;
    const errorText = this.errorText.trim().slice(-ERROR_TEXT_MAX) || undefined;
    const startMs = performance.now();
    const result = await job.run((control) =>
      session.call('doctor.diagnose', { ...source.ref, verifiesFiles, errorText }, control),
    );
    if (this.#active !== job || job.wasCancelled) return;
    this.result = result;
    this.failure = job.failure;
    // Stop auto-refreshing after verifying a running broker's files, because a refresh would discard the verification
    // results.
    if (verifiesFiles && source.isLive) return;
    const intervalMs = source.capabilities.isPolled ? REMOTE_INTERVAL_MS : LOCAL_INTERVAL_MS;
    const update = async (): Promise<void> => {
      // A hidden window has no frames.
      await nextFrame();
      if (this.#active !== job) return;
      if (source.isLive || version !== this.#filesVersion) void this.run({ isAutoRefresh: true });
      else this.#timer = setTimeout(update, intervalMs);
    };
    this.#timer = setTimeout(update, Math.max(intervalMs, (performance.now() - startMs) * IDLE_FACTOR));
  }

  /** Sets the error to explain, and diagnoses the source once the user has stopped typing. */
  setErrorText(text: string): void {
    this.errorText = text;
    this.#stop();
    this.#timer = setTimeout(() => void this.run(), TYPING_PAUSE_MS);
  }

  /** Discards the diagnosis and stops updating it. */
  clear(): void {
    this.#stop();
    this.result = null;
    this.openGroups.clear();
    this.failure = null;
  }

  /** Returns the problems of a partition, most severe first. */
  findByPartition(location: TopicPartition): readonly FindingView[] {
    const findings = (this.result?.findings ?? []).filter((finding) => isPartitionProblem(finding, location));
    return findings.sort(compareSeverity);
  }

  get #filesVersion(): string {
    const { view } = this.#window.source;
    return `${view?.revision} ${view?.check.state}`;
  }

  #stop(): void {
    clearTimeout(this.#timer);
    this.#active?.cancel();
    this.#active = undefined;
  }
}

/** Gets and sets the `DiagnosisStore` in the Svelte context. */
export const [useDiagnosis, setDiagnosis] = createContext<DiagnosisStore>();

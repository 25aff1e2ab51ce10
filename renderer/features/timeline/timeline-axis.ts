/** Fitting, zooming, panning and ticks of the time axis. */

/** The visible time range in milliseconds since the start of the run. */
export interface AxisView {
  readonly from: number;
  readonly to: number;
}

const SPAN_MIN_MS = 20;
/** Spans in seconds that `fitView` snaps to, so that the axis does not rescale continuously. */
const FIT_SPANS_SECONDS = [12, 15, 20, 30, 45, 60, 78, 90, 120, 180, 300, 450, 600, 900, 1200, 1800, 3600];
/** Steps of the axis in milliseconds, smallest first. */
const TICK_STEPS_MS = [
  1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 30_000, 60_000, 120_000, 300_000,
  600_000, 1_800_000, 3_600_000,
];
const TICK_DISTANCE_MIN_PX = 64;
const IDLE_STEP_MS = 5000;

/**
 * Returns the time to display: the present until five seconds after the last event, then a time that advances in
 * five-second steps, so that an idle window rarely repaints.
 */
export function throttleIdleClock(
  clock: { readonly presentMs: number; readonly coarseNowMs: number },
  lastEventMs: number,
): number {
  // Reading `presentMs` subscribes to the fast timer.
  const nowMs = clock.coarseNowMs - lastEventMs < IDLE_STEP_MS ? clock.presentMs : clock.coarseNowMs;
  const idleMs = nowMs - lastEventMs;
  return idleMs < IDLE_STEP_MS ? nowMs : nowMs - (idleMs % IDLE_STEP_MS);
}

/** Returns a range that covers the whole run plus a small margin. */
export function fitView(nowMs: number, spanAtLeastMs: number): AxisView {
  const needed = Math.max(spanAtLeastMs, nowMs * 1.03);
  if (needed <= spanAtLeastMs) return { from: 0, to: spanAtLeastMs };
  const step = FIT_SPANS_SECONDS.find((seconds) => seconds * 1000 >= needed);
  return { from: 0, to: step === undefined ? Math.ceil(needed / 1_800_000) * 1_800_000 : step * 1000 };
}

/** Scales a range around a fixed time. A factor below 1 zooms in. */
export function zoomView(view: AxisView, factor: number, aroundMs: number): AxisView {
  const span = Math.max(SPAN_MIN_MS, (view.to - view.from) * factor);
  const share = (aroundMs - view.from) / (view.to - view.from);
  const from = Math.max(0, aroundMs - span * share);
  return { from, to: from + span };
}

/** Shifts a range by `byMs`, stopping at the start of the run. */
export function panView(view: AxisView, byMs: number): AxisView {
  const from = Math.max(0, view.from + byMs);
  return { from, to: from + (view.to - view.from) };
}

export interface AxisTick {
  readonly atMs: number;
  /** Decimal places of the label, which is in seconds. */
  readonly digits: number;
}

/** Returns the axis ticks, at least 64 px apart. */
export function computeTicks(view: AxisView, width: number): AxisTick[] {
  const pixelsPerMs = width / (view.to - view.from);
  const step = TICK_STEPS_MS.find((ms) => ms * pixelsPerMs >= TICK_DISTANCE_MIN_PX) ?? 3_600_000;
  const digits = step >= 1000 ? 0 : step >= 100 ? 1 : step >= 10 ? 2 : 3;
  const ticks: AxisTick[] = [];
  for (let at = Math.ceil(view.from / step) * step; at <= view.to; at += step)
    ticks.push({ atMs: at, digits });
  return ticks;
}

/** Formats a tick as seconds (`6.5`) or, from two minutes, as minutes and seconds (`2:05`). */
export function formatTick(tick: AxisTick): string {
  const seconds = tick.atMs / 1000;
  if (seconds < 120) return seconds.toFixed(tick.digits);
  const minutes = Math.floor(seconds / 60);
  const rest = (seconds - minutes * 60).toFixed(tick.digits);
  return `${minutes}:${rest.padStart(tick.digits > 0 ? 3 + tick.digits : 2, '0')}`;
}

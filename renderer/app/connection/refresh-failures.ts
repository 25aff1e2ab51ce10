/** The views of this window whose latest refresh failed. The window shows them in one bar with a retry button. */
import { SvelteMap } from 'svelte/reactivity';

/** Keyed by the view, which removes its entry after a successful refresh. */
export const refreshFailures = new SvelteMap<
  object,
  { readonly error: unknown; readonly retry: () => Promise<unknown> }
>();

/** Runs a refresh of `view` and records whether it failed. Never rejects. */
export async function trackRefresh(view: object, refresh: () => Promise<void>): Promise<void> {
  try {
    await refresh();
    refreshFailures.delete(view);
  } catch (error) {
    refreshFailures.set(view, { error, retry: () => trackRefresh(view, refresh) });
  }
}

/** Refreshes every failed view. A view that fails again adds itself again. */
export async function retryFailedRefreshes(): Promise<void> {
  const failed = [...refreshFailures.values()];
  refreshFailures.clear();
  await Promise.all(failed.map(({ retry }) => retry()));
}

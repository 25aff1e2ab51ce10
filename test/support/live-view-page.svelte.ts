/** The entry of the bundle that `LiveView`'s test runs, with effects in place of templates. */
import { loadViews, SourceView, startLoading } from '../../renderer/app/connection/live-view.svelte.ts';
import { refreshFailures, retryFailedRefreshes } from '../../renderer/app/connection/refresh-failures.ts';

/** Runs `read` in an effect until the returned function is called. */
function show(read: () => void): () => void {
  return $effect.root(() => {
    $effect(read);
  });
}

/** The parts of the bundle that the test uses. */
export const PAGE = { loadViews, refreshFailures, retryFailedRefreshes, SourceView, show, startLoading };

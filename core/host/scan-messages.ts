import type { Message } from '#core/base/message.ts';
import type { TaskProgress } from '#core/base/task.ts';
import type { OffsetSummaryOptions } from '#core/inspect/summary/offset-summary.ts';
import type { OffsetSummaryView } from '#core/inspect/views/summary-views.ts';

/** An IPC message to the scan process. */
export type ScanProcessRequest =
  | { readonly kind: 'summary'; readonly id: number; readonly options: OffsetSummaryOptions }
  | { readonly kind: 'cancel'; readonly id: number };

/** An IPC message from the scan process. */
export type ScanReport =
  | { readonly kind: 'progress'; readonly id: number; readonly progress: TaskProgress }
  | { readonly kind: 'done'; readonly id: number; readonly summary: OffsetSummaryView }
  | { readonly kind: 'failed'; readonly id: number; readonly name: string; readonly message: Message };

/** Groups events into rows: one for requests, one for the brokers, and one per process, external client, transactional ID and partition. */

import { partitionName } from '#core/base/topic-partition.ts';
import type { RecordStatus } from '#core/inspect/views/log-views.ts';
import { isExternalProcess } from '#core/lab-api/process-id.ts';
import type {
  ClusterEventItem,
  FaultItem,
  ProcessState,
  TimelineItem,
} from '#core/lab-api/views/lab-views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';

export type ProcessItem = TimelineItem & { kind: 'process' };
export type FrameItem = TimelineItem & { kind: 'frame' };
export type StateItem = TimelineItem & { kind: 'state' };
export type AppendItem = TimelineItem & { kind: 'append' };

/** A process that has a timeline row. */
export interface TimelineProcess {
  readonly id: string;
  /** Shown after the label, because each workspace has its own producer A. Null if the process has been removed. */
  readonly workspace: Workspace | null;
}

/** A period spent in one state. `toMs` is null while it is ongoing. */
export interface StateSpan<S, I> {
  readonly state: S;
  readonly fromMs: number;
  readonly toMs: number | null;
  readonly item: I;
}

/** The glyph of an append. As in the sequence diagram, a deduplicated retry has the check mark `holds`. */
export type AppendStatus = RecordStatus | 'holds';

/** An append and its transaction status. */
export interface TimelineAppend {
  readonly item: AppendItem;
  readonly atMs: number;
  readonly status: AppendStatus;
}

export type TimelineRow =
  | {
      readonly kind: 'cluster';
      readonly key: string;
      readonly events: readonly (ClusterEventItem | FaultItem)[];
    }
  | {
      readonly kind: 'process';
      readonly key: string;
      readonly process: TimelineProcess;
      readonly spans: readonly StateSpan<ProcessState, ProcessItem>[];
    }
  | {
      readonly kind: 'frames';
      readonly key: string;
      /** The process ID of the external client whose requests these are. */
      readonly client?: string;
      readonly frames: readonly FrameItem[];
    }
  | {
      readonly kind: 'states';
      readonly key: string;
      readonly transactionalId: string;
      readonly spans: readonly StateSpan<string, StateItem>[];
    }
  | {
      readonly kind: 'appends';
      readonly key: string;
      readonly partition: string;
      readonly appends: readonly TimelineAppend[];
    };

/**
 * Builds the rows in display order. Processes and expected transactional IDs get a row even without events, so that the
 * layout does not shift when they start.
 */
export function buildTimelineRows(
  items: readonly TimelineItem[],
  processes: readonly TimelineProcess[],
  expectedIds: readonly string[] = [],
): TimelineRow[] {
  const byProcess = new Map<string, ProcessItem[]>(processes.map(({ id }) => [id, []]));
  const frames: FrameItem[] = [];
  const events: (ClusterEventItem | FaultItem)[] = [];
  const byClient = new Map<string, FrameItem[]>();
  const byId = new Map<string, StateItem[]>(expectedIds.map((id) => [id, []]));
  const byPartition = new Map<string, AppendItem[]>();
  for (const item of items) {
    if (item.kind === 'process') push(byProcess, item.process, item);
    else if (item.kind === 'frame' && item.frame.process !== null && isExternalProcess(item.frame.process))
      push(byClient, item.frame.process, item);
    else if (item.kind === 'frame') frames.push(item);
    else if (item.kind === 'state') push(byId, item.transactionalId, item);
    else if (item.kind === 'cluster' || item.kind === 'fault') events.push(item);
    else push(byPartition, partitionName(item), item);
  }
  const workspaces = new Map(processes.map(({ id, workspace }) => [id, workspace]));
  return [
    ...[...byProcess].map(
      ([id, list]): TimelineRow => ({
        kind: 'process',
        key: `process ${id}`,
        process: { id, workspace: workspaces.get(id) ?? null },
        spans: toSpans(list),
      }),
    ),
    ...(events.length === 0 ? [] : [{ kind: 'cluster', key: 'cluster', events } as const]),
    { kind: 'frames', key: 'frames', frames },
    ...[...byClient].map(
      ([client, list]): TimelineRow => ({ kind: 'frames', key: `frames ${client}`, client, frames: list }),
    ),
    ...[...byId].map(
      ([transactionalId, list]): TimelineRow => ({
        kind: 'states',
        key: `id ${transactionalId}`,
        transactionalId,
        spans: toSpans(list),
      }),
    ),
    ...[...byPartition].sort(compareByName).map(
      ([partition, list]): TimelineRow => ({
        kind: 'appends',
        key: `partition ${partition}`,
        partition,
        appends: resolveStatuses(list),
      }),
    ),
  ];
}

/** Compares partitions by name, with internal topics last. */
function compareByName(a: readonly [string, unknown], b: readonly [string, unknown]): number {
  const isInternal = (name: string) => Number(name.startsWith('__'));
  const rank = isInternal(a[0]) - isInternal(b[0]);
  return rank !== 0 ? rank : a[0].localeCompare(b[0], 'en', { numeric: true });
}

function push<K, T>(lists: Map<K, T[]>, key: K, item: T): void {
  const list = lists.get(key);
  if (list) list.push(item);
  else lists.set(key, [item]);
}

function toSpans<S, I extends { readonly state: S; readonly atMs: number }>(
  items: readonly I[],
): StateSpan<S, I>[] {
  return items.map((item, index) => ({
    state: item.state,
    fromMs: item.atMs,
    toMs: items[index + 1]?.atMs ?? null,
    item,
  }));
}

/** Assigns each append its status. A transactional one is open until a marker with its producer ID follows. */
function resolveStatuses(items: readonly AppendItem[]): TimelineAppend[] {
  const appends: { item: AppendItem; atMs: number; status: AppendStatus }[] = [];
  const open = new Map<number, { status: AppendStatus }[]>();
  for (const item of items) {
    const append = { item, atMs: item.atMs, status: toInitialStatus(item.mark) };
    appends.push(append);
    if (item.mark === 'transactional') {
      push(open, item.producerId, append);
    } else if (item.mark === 'marker-commit' || item.mark === 'marker-abort') {
      const status = item.mark === 'marker-commit' ? 'committed' : 'aborted';
      for (const pending of open.get(item.producerId) ?? []) pending.status = status;
      open.delete(item.producerId);
    }
  }
  return appends;
}

function toInitialStatus(mark: AppendItem['mark']): AppendStatus {
  if (mark === 'deduplicated') return 'holds';
  return mark === 'transactional' ? 'open' : mark;
}

/** Returns whether a row relates to the selected item. */
export function isRelated(row: TimelineRow, selected: TimelineItem | undefined): boolean {
  if (selected === undefined) return false;
  switch (row.kind) {
    case 'cluster':
      return selected.kind === 'cluster' || selected.kind === 'fault';
    case 'process':
      return selected.kind === 'process'
        ? selected.process === row.process.id
        : selected.kind === 'frame' && selected.frame.process === row.process.id;
    case 'frames':
      return selected.kind === 'frame' && (row.client === undefined || row.client === selected.frame.process);
    case 'states':
      return selected.kind === 'state'
        ? selected.transactionalId === row.transactionalId
        : selected.kind === 'frame' && selected.frame.transactionalId === row.transactionalId;
    case 'appends':
      return selected.kind === 'append'
        ? partitionName(selected) === row.partition
        : selected.kind === 'frame' && selected.frame.partitions.includes(row.partition);
  }
}

/** Returns the rows that fit and the number hidden. Rows related to the selection take priority. */
export function fitRows(
  rows: readonly TimelineRow[],
  options: { readonly count: number; readonly selected: TimelineItem | undefined },
): { readonly rows: readonly TimelineRow[]; readonly hiddenCount: number } {
  if (rows.length <= options.count) return { rows, hiddenCount: 0 };
  const related = rows.filter((row) => isRelated(row, options.selected));
  const others = rows.filter((row) => !isRelated(row, options.selected));
  const shown = Math.max(1, options.count - 1);
  return { rows: [...related, ...others].slice(0, shown), hiddenCount: rows.length - shown };
}

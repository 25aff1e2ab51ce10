/**
 * The contract between the window and its features, from which it builds the navigation rail, inspector, palette and shortcuts.
 *
 * To add an area:
 * 1. Create a folder in `renderer/features` with `feature.ts`, a screen, and `en.ts` and `ko.ts` that include the label `area.<id>`.
 * 2. List the feature in `renderer/features/index.ts`, its ID in `RAIL_ENTRIES` or `INSPECT_TABS` (`areas.ts`), and its text in
 *    `renderer/i18n/en.ts` and `ko.ts`.
 *
 * A feature creates its own store and provides it with Svelte's `createContext`. Stores that several features use, and navigation
 * between features, belong to `LabWindow`. A new kind of selectable item also needs a member in `SelectedItem`.
 */
import type { Component } from 'svelte';
import type { Translator } from '../i18n/use-text.svelte.ts';
import type { Icon } from '../ui/icon.ts';
import { AREAS, type Area } from './areas.ts';
import type { CursorFollower } from './connection/cursor.svelte.ts';
import { hasClusterChange, type LabEventBatch } from './connection/event-batch.ts';
import { type LiveView, SourceView, startLoading } from './connection/live-view.svelte.ts';
import { retryFailedRefreshes } from './connection/refresh-failures.ts';
import type { Shortcut } from './keyboard-shortcuts.ts';
import type { LabWindow } from './lab-window.svelte.ts';
import type { PaletteEntry, PaletteGroup } from './palette/palette-search.ts';
import type { SelectedItem } from './selection/selection-store.svelte.ts';

/** A component and its props. Use `withProps` if it has any. */
export interface Content {
  readonly component: Component;
  readonly props?: object;
}

/** Pairs a component with type-checked props. */
export function withProps<Props extends object>(component: Component<Props>, props: NoInfer<Props>): Content {
  return { component: component as Component, props };
}

type Prefix<Type> = Type extends `${infer Category}.${string}` ? Category : never;
/** The first part of an event type, such as `log` for `log.appended`. A batch of only heartbeats, empty fetches and metadata requests is `idle`. */
type EventCategory = Prefix<LabEventBatch['events'][number]['type']> | 'idle';
type SelectedByKind = { [Item in SelectedItem as Item['kind']]: Item };
type InspectorPanels = {
  readonly [Kind in keyof SelectedByKind]?: (selected: SelectedByKind[Kind]) => Content;
};

/** A feature's contributions to the window. Functions that return content or entries are evaluated reactively. */
export interface Feature {
  /** A screen of the window, labelled with the message `area.<id>`. */
  readonly area?: {
    readonly id: Area;
    readonly icon: Icon;
    readonly screen: Content;
    /** Returns true if the tabs and the palette omit the area. */
    readonly isHidden?: () => boolean;
    /** Returns the reason why the selected source has no data for a tab of Inspect, which is shown instead of the screen. */
    readonly whyUnavailable?: () => string | undefined;
  };
  /** Returns a screen that temporarily replaces the current area's. */
  readonly screenOverride?: () => Content | undefined;
  /** Components that are mounted in every area, such as dialogs. */
  readonly overlays?: readonly Component[];
  /** The inspector panel for each kind of selected item. */
  readonly inspector?: InspectorPanels;
  /** Views that are invalidated by events and by every new connection. A `SourceView` also follows the cursor. */
  readonly views?: readonly {
    readonly view: LiveView<unknown>;
    /**
     * True if the view reads the selected source. The view is cleared when another source is selected, and invalidated
     * when the source's files change.
     */
    readonly followsSource?: boolean;
    readonly invalidatedBy?: readonly EventCategory[];
  }[];
  /** Called after every connection, before any event. */
  readonly onLoaded?: (isFirstLoad: boolean) => Promise<void> | void;
  /** Called when another source is selected, before the views that follow it are reloaded. */
  readonly onSourceChanged?: () => void;
  /** Returns the state besides `views` that the cursor loads before it shows another position. */
  readonly cursorFollowers?: () => readonly CursorFollower[];
  /** Called when the cursor has moved. It must discard any other state of the previous position. */
  readonly onMoved?: () => void;
  readonly onEvents?: (batch: LabEventBatch) => void;
  /** Returns entries for the palette's Commands group. */
  readonly commands?: () => readonly PaletteEntry[];
  /** Searchable palette groups, such as the transactional IDs. */
  readonly paletteGroups?: () => readonly PaletteGroup[];
  readonly shortcuts?: readonly Shortcut[];
}

/** Creates a feature and any stores that only it uses. Called once, when the window opens. */
export type FeatureFactory = (labWindow: LabWindow, text: Translator) => Feature;

/** Returns the features' visible areas in navigation order. */
export function listAreas(features: readonly Feature[]): readonly NonNullable<Feature['area']>[] {
  return AREAS.flatMap(
    (id) => features.find(({ area }) => area?.id === id && !area.isHidden?.())?.area ?? [],
  );
}

/** Returns the inspector panel that a feature has registered for a selected item. */
export function findInspectorPanel<Kind extends keyof SelectedByKind>(
  features: readonly Feature[],
  kind: Kind,
  selected: SelectedByKind[Kind],
): Content | undefined {
  return features.map(({ inspector }) => inspector?.[kind]?.(selected)).find(Boolean);
}

/** Connects to the lab and keeps the features' views up to date. */
export function connectFeatures(labWindow: LabWindow, features: readonly Feature[]): void {
  const views = features.flatMap((feature) => feature.views ?? []);
  const { session, settings, source, selection, cursor } = labWindow;
  const readsPosition = ({ view, followsSource }: (typeof views)[number]) =>
    followsSource || view instanceof SourceView;
  const listMovingViews = () =>
    views.flatMap(({ view, followsSource }) =>
      view instanceof SourceView && (followsSource || source.isLive) ? view : [],
    );
  let loadCount = 0;
  source.onChange = () => {
    selection.removeWhere(() => true);
    for (const { view, followsSource } of views) if (followsSource) view.clear();
    for (const feature of features) feature.onSourceChanged?.();
    for (const { view, followsSource } of views)
      if (!followsSource && view instanceof SourceView) void view.reload();
  };
  cursor.start({
    toRef: (position) => source.toRef(position),
    listFollowers: () => [
      ...listMovingViews().filter(({ isShown }) => isShown),
      ...features.flatMap((feature) => feature.cursorFollowers?.() ?? []),
    ],
    onMoved(followers) {
      for (const view of listMovingViews()) if (!followers.includes(view)) view.clear();
      // Events that arrived while the present was loading were ignored.
      if (cursor.shown === null) for (const { view } of views.filter(readsPosition)) view.invalidate();
      for (const feature of features) feature.onMoved?.();
    },
  });
  session.start({
    async load() {
      settings.restore(session.lab?.windowSettings ?? {});
      labWindow.resume();
      const isFirstLoad = loadCount++ === 0;
      if (isFirstLoad) startLoading();
      else await Promise.all(views.map(({ view }) => view.reload()));
      // Also retry the views that no feature registered, which may have failed to refresh while the connection was
      // down.
      await retryFailedRefreshes();
      await Promise.all(features.map((feature) => feature.onLoaded?.(isFirstLoad)));
    },
    onEvents(batch) {
      const categories = new Set(
        batch.isIdle ? ['idle'] : batch.events.map(({ type }) => type.slice(0, type.indexOf('.'))),
      );
      // The types of dropped events are unknown, so assume that they included log and produce events.
      if (batch.dropped > 0) categories.add('log').add('produce');
      // With replicas, the high watermark and the leader change independently of appends.
      if (categories.has('replica') || categories.has('partition')) categories.add('log');
      if (categories.has('recording')) categories.add('frame');
      const affectsAll = hasClusterChange(batch);
      if (affectsAll) void retryFailedRefreshes();
      for (const feature of features) feature.onEvents?.(batch);
      for (const entry of views) {
        const { view, invalidatedBy, followsSource } = entry;
        if (cursor.shown !== null && readsPosition(entry)) continue;
        const isStale =
          followsSource && !source.isLive
            ? categories.has('opened')
            : invalidatedBy?.some((category) => categories.has(category) || affectsAll);
        if (isStale) view.invalidate();
      }
    },
  });
}

/** The areas that read the selected source. They are the tabs of the navigation rail's Inspect entry. */
export const INSPECT_TABS = [
  'logs',
  'transactions',
  'groups',
  'requests',
  'doctor',
  'replay',
  'whatIf',
] as const;

/** The entries of the navigation rail, in the order of their number shortcuts. */
export const RAIL_ENTRIES = ['course', 'demo', 'sandbox', 'inspect', 'verify'] as const;

/** One of `INSPECT_TABS`. */
export type InspectTab = (typeof INSPECT_TABS)[number];
/** One of `RAIL_ENTRIES`. */
export type RailEntry = (typeof RAIL_ENTRIES)[number];
/** A screen of the window. The first launch shows `start`, and the title bar opens `settings`. */
export type Area = Exclude<RailEntry, 'inspect'> | InspectTab | 'settings' | 'start';

/** All areas, in the order of the command palette. */
export const AREAS: readonly Area[] = [
  ...RAIL_ENTRIES.flatMap<Area>((entry) => (entry === 'inspect' ? INSPECT_TABS : entry)),
  'settings',
  'start',
];

/** The areas that show only the present. */
export const PRESENT_AREAS: readonly Area[] = ['doctor', 'whatIf', 'settings', 'start'];

/** The tabs that only a log snapshot has. */
export const SNAPSHOT_TABS: readonly Area[] = ['replay', 'whatIf'];

/** Returns whether an area is one of `INSPECT_TABS`. */
export function isInspectTab(area: Area): area is InspectTab {
  return INSPECT_TABS.some((tab) => tab === area);
}

/** Returns the area with a stored ID, or undefined if this version has none. */
export function parseArea(id: string | undefined): Area | undefined {
  return AREAS.find((area) => area === id);
}

/** Returns the digit key that opens an entry of the navigation rail, or undefined for any other area. */
export function getAreaKey(id: RailEntry | Area): string | undefined {
  const index = RAIL_ENTRIES.indexOf(id as RailEntry);
  return index < 0 ? undefined : String(index + 1);
}

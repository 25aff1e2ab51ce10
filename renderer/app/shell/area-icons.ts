import Fence from '@lucide/svelte/icons/fence';
import FlaskConical from '@lucide/svelte/icons/flask-conical';
import ListChecks from '@lucide/svelte/icons/list-checks';
import Logs from '@lucide/svelte/icons/logs';
import Merge from '@lucide/svelte/icons/merge';
import Package from '@lucide/svelte/icons/package';
import Stethoscope from '@lucide/svelte/icons/stethoscope';
import type { Icon } from '../../ui/icon.ts';
import type { Area } from '../areas.ts';

/** The icon of each area in the navigation rail and the command palette. */
export const AREA_ICONS: { readonly [A in Area]: Icon } = {
  lab: Fence,
  logs: Logs,
  transactions: Merge,
  scenarios: ListChecks,
  experiments: FlaskConical,
  doctor: Stethoscope,
  snapshots: Package,
};

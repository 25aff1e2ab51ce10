import type { LucideIcon } from '@lucide/svelte';

/** A @lucide/svelte icon component. Always pair it with a label or a tooltip. */
export type Icon = LucideIcon;

/** A @lucide/svelte icon component. Always pair it with a label or a tooltip. */
import type { LucideIcon } from '@lucide/svelte';

export type Icon = LucideIcon;

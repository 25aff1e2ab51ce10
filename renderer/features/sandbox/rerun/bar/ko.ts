import type { rerunBarEn } from './en.ts';

/** Korean text of the bar that plays an experiment. */
export const rerunBarKo: Record<keyof typeof rerunBarEn, string> = {};

import type { AdviceCheck } from './advice-check.ts';

/** The checks of all advice in the lessons and in the fixes of `verify`. */
export const ADVICE_CHECKS: readonly AdviceCheck[] = [];

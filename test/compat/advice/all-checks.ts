import type { AdviceCheck } from './advice-check.ts';
import { BROKER_CHECKS } from './broker-checks.ts';
import { DOCTOR_CHECKS } from './doctor-checks.ts';
import { EFFECT_CHECKS } from './effect-checks.ts';
import { EXAMPLE_CHECKS } from './example-checks.ts';
import { FIX_CHECKS } from './fix-checks.ts';
import { SANDBOX_CHECKS } from './sandbox-checks.ts';
import { toAdviceCheck } from './starter.ts';
import { STARTER_CHECKS } from './starter-checks.ts';

/** The checks of all advice in the lessons, in the sandbox, in Doctor and in the fixes of `verify`. */
export const ADVICE_CHECKS: readonly AdviceCheck[] = [
  ...[...STARTER_CHECKS, ...EFFECT_CHECKS, ...BROKER_CHECKS].map(toAdviceCheck),
  ...FIX_CHECKS,
  ...DOCTOR_CHECKS,
  ...SANDBOX_CHECKS,
  ...EXAMPLE_CHECKS,
];

import { LabError } from '#core/lab-api/lab-error.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';

/**
 * Awaits a producer command and returns its failure, or undefined if it succeeded. Rethrows errors other than
 * `LabError`.
 */
export async function catchFailure(command: Promise<unknown>): Promise<LabFailure | undefined> {
  try {
    await command;
    return undefined;
  } catch (error) {
    if (error instanceof LabError) return error.failure;
    throw error;
  }
}

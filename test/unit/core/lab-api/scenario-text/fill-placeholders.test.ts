import { describe, expect, it } from 'vitest';
import { fillPlaceholders } from '#core/lab-api/scenario-text/fill-placeholders.ts';

describe('placeholders in scenario text', () => {
  it('substitutes known values, and an ellipsis for unknown ones', () => {
    const template = 'Epoch {newEpoch} of {id}, at {offset}.';
    expect(fillPlaceholders(template, { newEpoch: 0, id: 'orders-1' })).toBe('Epoch 0 of orders-1, at ….');
  });

  it('leaves text without placeholders unchanged', () => {
    expect(fillPlaceholders('It commits.', { it: 1 })).toBe('It commits.');
  });
});

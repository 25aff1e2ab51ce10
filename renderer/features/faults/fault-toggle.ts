import type { InputOf } from '#core/lab-api/contract.ts';
import { useLabWindow } from '../../app/lab-window.svelte.ts';
import { useFaults } from './feature.ts';

/**
 * Returns a function that adds a rule, or removes the active one with the given ID. Further calls are ignored
 * until that change is complete. Call this during component initialisation.
 */
export function useFaultToggle(): (
  rule: InputOf<'faults.add'>,
  activeId: number | undefined,
) => Promise<void> {
  const labWindow = useLabWindow();
  const { session } = labWindow;
  const faults = useFaults();
  let isToggling = false;
  return async (rule, id) => {
    if (isToggling) return;
    isToggling = true;
    await labWindow.attempt(() =>
      id === undefined ? session.call('faults.add', rule) : session.call('faults.remove', { id }),
    );
    await faults.reload();
    isToggling = false;
  };
}

import type { Page } from '@playwright/test';

/**
 * Returns the state that the sandbox shows. With scope `all`, selects every topic and producer in turn.
 *
 * Dispatches DOM events, because Playwright's input actions are too slow to repeat that often after every action.
 */
export function readPage(page: Page, scope: 'current' | 'all') {
  return page.evaluate(async (scope) => {
    const find = (selector: string) => document.querySelector(selector);
    const findAll = (selector: string, root: ParentNode = document) => [...root.querySelectorAll(selector)];
    const listNames = (selector: string, root?: ParentNode) =>
      findAll(selector, root).map((element) => element.ariaLabel);
    const readText = (element: Element | null) => element?.textContent?.replace(/\s+/g, ' ').trim() ?? '';
    const dispatch = async (target: Element | null | undefined, event: Event) => {
      target?.dispatchEvent(event);
      // Svelte updates the DOM in a microtask.
      await Promise.resolve();
    };
    const readLanes = () =>
      findAll('main [role="grid"]').map((grid) => [
        grid.ariaLabel,
        {
          offsets: readText(document.getElementById(grid.getAttribute('aria-describedby') ?? '')),
          consumers: listNames(`[aria-label^="${grid.ariaLabel}, lab consumer"]`),
          cells: listNames('[role="gridcell"]', grid),
        },
      ]);
    const readAllLanes = async () => {
      const lanes = [];
      for (let index = 0, count = 1; index < count; index++) {
        await dispatch(
          find('[aria-label="Views"] [role="combobox"]'),
          new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }),
        );
        const options = findAll('[data-select-item]');
        count = options.length;
        await dispatch(options[index], new PointerEvent('pointerup', { bubbles: true }));
        lanes.push(...readLanes());
      }
      return lanes;
    };
    const readProducer = async (row: Element) => {
      await dispatch(row, new MouseEvent('click', { bubbles: true }));
      const details = findAll('main button').find((button) => readText(button) === 'Output and details');
      await dispatch(details, new MouseEvent('click', { bubbles: true }));
      const panel = find('main section[aria-label^="Producer "]');
      return {
        name: panel?.ariaLabel,
        panel: readText(panel),
        // The inspector lists the producer's PID and epoch, then the coordinator's.
        identities: findAll('aside dd')
          .map(readText)
          .filter((text) => text.startsWith('PID ')),
        hasOpenTransaction:
          find('aside :is(.inTransaction, .pausedWithTransaction, .deadWithTransaction)') !== null,
      };
    };

    const rows = findAll('[aria-label="Clients"] li button').filter(
      (row) => !readText(row).includes('External'),
    );
    const lanes = scope === 'all' ? await readAllLanes() : readLanes();
    const producers = [];
    if (scope === 'all') for (const row of rows) producers.push(await readProducer(row));
    return {
      protocol: findAll('[role="radio"][aria-checked="true"]')
        .map(readText)
        .find((text) => text.startsWith('TV')),
      clients: rows.map(readText),
      countdown: readText(find('[role="timer"] span')),
      lanes: Object.fromEntries(lanes),
      producers,
    };
  }, scope);
}

import type { Page } from '@playwright/test';

/**
 * Returns the state that the sandbox shows. Unless `topics` is null, selects each of them and every process in turn.
 *
 * Dispatches DOM events, because Playwright's input actions are too slow to repeat that often after every action.
 */
export function readPage(page: Page, topics: readonly string[] | null) {
  return page.evaluate(async (topics) => {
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
          consumers: listNames(`[role="img"][aria-label^="${grid.ariaLabel}, "]`),
          cells: listNames('[role="gridcell"]', grid),
        },
      ]);
    const selectTopic = async (topic: string) => {
      const select = find('[aria-label="Views"] [role="combobox"]');
      await dispatch(select, new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
      const option = findAll('[data-select-item]').find((item) => readText(item) === topic);
      await dispatch(option, new PointerEvent('pointerup', { bubbles: true }));
    };
    const readReceived = () =>
      findAll('main table:has(caption) tbody tr').map((row) =>
        findAll('td', row).slice(0, 3).map(readText).join(' '),
      );
    const readProducer = async () => {
      const details = findAll('main button').find((button) => readText(button) === 'Output and details');
      await dispatch(details, new MouseEvent('click', { bubbles: true }));
      const panel = find('main section[aria-label^="Producer "]');
      return {
        name: panel?.ariaLabel,
        panel: readText(panel),
        fault: readText(find('[aria-label="Faults"] [aria-pressed="true"]')),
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
    const lanes = topics === null ? readLanes() : [];
    for (const topic of topics ?? []) lanes.push(...(await selectTopic(topic).then(readLanes)));
    const producers = [];
    const received = [];
    for (const row of topics === null ? [] : rows) {
      await dispatch(row, new MouseEvent('click', { bubbles: true }));
      if (readText(row).includes('Consumer')) received.push(readReceived());
      else producers.push(await readProducer());
    }
    const overview = {
      protocol: findAll('[role="radio"][aria-checked="true"]')
        .map(readText)
        .find((text) => text.startsWith('TV')),
      clients: rows.map(readText),
      countdown: readText(find('[role="timer"] span')),
      banner: findAll('[aria-label="Active faults"] p').map(readText),
    };
    return { overview, lanes: Object.fromEntries(lanes), producers, received };
  }, topics);
}

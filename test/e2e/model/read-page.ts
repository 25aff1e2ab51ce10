import type { Page } from '@playwright/test';

/** The state that the sandbox shows. */
export type ShownPage = Awaited<ReturnType<typeof readPage>>;

/**
 * Returns the state that the sandbox shows. Unless `topics` is null, selects every process and opens each topic in turn.
 *
 * Dispatches DOM events, because Playwright's input actions are too slow to repeat that often after every action.
 */
export function readPage(page: Page, topics: readonly string[] | null) {
  return page.evaluate(async (topics) => {
    const findAll = (selector: string, root: ParentNode = document) => [
      ...root.querySelectorAll<HTMLElement>(selector),
    ];
    const listNames = (selector: string, root?: ParentNode) =>
      findAll(selector, root).map((element) => element.ariaLabel);
    const readText = (element: Element) => element.textContent.replace(/\s+/g, ' ').trim();
    const listTexts = (selector: string, root?: ParentNode) => findAll(selector, root).map(readText);
    // Awaiting the result lets Svelte update the DOM, which it does in a microtask.
    const click = async (selector: string, root: ParentNode, text = '') =>
      findAll(selector, root)
        .find((element) => readText(element).startsWith(text))
        ?.click();
    const readLanes = (root?: ParentNode) =>
      findAll('main [role="grid"]', root).map((grid) => ({
        name: grid.ariaLabel ?? '',
        offsets: listTexts(`[id="${grid.getAttribute('aria-describedby')}"]`).join(),
        consumers: listNames(`[role="img"][aria-label^="${grid.ariaLabel}, "]`),
        cells: listNames('[role="gridcell"]', grid),
      }));
    const readCoordinators = () =>
      findAll('[data-node^="transaction:"], [data-node^="group:"]').map((card) => ({
        node: card.dataset['node'] ?? '',
        state: listTexts('.title > span, div > :is(b, span)', card)
          .join(' · ')
          .replace(/ in \d+:\d\d/, ''),
        changes: listTexts('.state li', card),
      }));
    const readClient = async (card: Element) => {
      await click('.header', card);
      await click('[aria-expanded="false"]', card, 'More');
      await click('button', card, 'Output and details');
      return {
        frame: listTexts('.name', card.closest('.frame') ?? card).join(),
        lines: listTexts(':scope > p:not(.failure, [data-wait])', card),
        reason: listTexts(':scope > [data-wait]:not([data-wait="unknown"])', card).join(),
        fault: listTexts('[aria-label="Faults"] [aria-pressed="true"]', card).join(),
        coordinators: readCoordinators(),
        links: listTexts('[aria-label="Connections"] li').sort(),
        latestKeys: listTexts(':scope > ul .truncate', card),
        received: findAll('aside table:has(caption) tbody tr').map((row) =>
          listTexts('td', row).slice(0, 3).join(' '),
        ),
        // The inspector lists the producer's PID and epoch, then the coordinator's.
        identities: listTexts('aside dd').filter((text) => text.startsWith('PID ')),
        hasOpenTransaction:
          findAll('aside :is(.inTransaction, .pausedWithTransaction, .deadWithTransaction)').length > 0,
      };
    };

    const cards = findAll('[data-node^="client:"]:not([data-node$="@kafkajs"])');
    const clients: Record<string, Awaited<ReturnType<typeof readClient>>> = {};
    for (const card of topics === null ? [] : cards)
      clients[listTexts('.header b', card).join()] = await readClient(card);
    const lanes = topics === null ? readLanes() : [];
    if (topics !== null) await click('.broker .list > [data-omitted] > button', document.body);
    for (const section of (topics ?? []).flatMap((topic) => findAll(`[aria-label="Topic ${topic}"]`))) {
      await click('header > [aria-expanded="false"]', section);
      lanes.push(...readLanes(section));
    }
    const overview = {
      protocol: listTexts('[role="radio"][aria-checked="true"]').find((text) => text.startsWith('TV')),
      // An open card has its epoch below the header.
      cards: cards
        .map((card) =>
          listTexts('.header b, .status', card).concat(listTexts('.held, .detail, .epoch b', card).join('')),
        )
        .sort(),
      waiting: [...document.querySelectorAll('article[data-node]')].map(({ ariaLabel }) => ariaLabel),
      banner: listTexts('[aria-label="Active faults"] p'),
    };
    return { overview, lanes, clients, coordinators: topics === null ? readCoordinators() : [] };
  }, topics);
}

/** Returns the drawn connectors, with the nodes on whose edges they start and end. An end that touches no node is empty. */
export function readConnectors(page: Page) {
  return page.evaluate(() => {
    const nodes = [...document.querySelectorAll<HTMLElement>('[data-node]')];
    const findNode = (path: SVGPathElement, length: number) => {
      const { x, y } = path.getPointAtLength(length).matrixTransform(path.getScreenCTM() ?? undefined);
      const node = nodes.find((each) => {
        const { left, right, top, bottom } = each.getBoundingClientRect();
        return [left, right].some((edge) => Math.abs(edge - x) <= 1) && top - 1 <= y && y <= bottom + 1;
      });
      return node?.ariaLabel?.match(/^(Producer|Consumer) \w+/)?.[0] ?? node?.dataset['node'] ?? '';
    };
    // Each curve is followed by the mark at its end.
    const connectors = [
      ...document.querySelectorAll<SVGPathElement>('.system .layer path:nth-of-type(odd)'),
    ].map((path) => ({
      from: findNode(path, 0),
      to: findNode(path, path.getTotalLength()),
      isArrow: path.nextElementSibling?.matches('.arrow'),
    }));
    return {
      connectors,
      selected: document.querySelector('[data-node].selected b')?.textContent,
      isScrolled: [...document.querySelectorAll('[data-scroller]')].some(({ scrollTop }) => scrollTop > 0),
    };
  });
}

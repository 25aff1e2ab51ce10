/** Remembers what the page showed after each action, and checks that rewinding to that position shows it again. */
import { expect, type Page, test } from '@playwright/test';
import type { SeededRandom } from '#core/base/seeded-random.ts';
import type { ServerMessage, WindowMessage } from '#core/lab-api/transport.ts';
import type { LabPage } from '../pages/lab-page.ts';
import { readPage, type ShownPage } from './read-page.ts';

const POSITIONS_PER_RUN = 10;
const READ_VIEWS = ['lanes.list', 'producers.list', 'diagrams.system'];

/**
 * The pages of one run, each with its position. A live page reloads a view up to a second after an event, so its position is that of
 * its latest event or of one of the views that it has loaded.
 */
export class PageHistory {
  readonly #pages: {
    positions: readonly number[];
    step: string;
    topics: readonly string[];
    shown: ShownPage;
  }[] = [];
  /** By the name of a view, or `events`. */
  readonly #positions = new Map<string, number>();

  /** Follows the events and views that the page receives. Call it before the page loads. */
  constructor(page: Page) {
    page.on('websocket', (socket) => {
      const calls = new Map<number, string>();
      socket.on('framesent', ({ payload }) => {
        const message: WindowMessage = JSON.parse(String(payload));
        if (message.kind === 'call' && READ_VIEWS.includes(message.name)) calls.set(message.id, message.name);
      });
      socket.on('framereceived', ({ payload }) => {
        const message: ServerMessage = JSON.parse(String(payload));
        const event = message.kind === 'events' ? message.batch.events.at(-1) : undefined;
        if (event !== undefined) this.#positions.set('events', event.seq);
        if (message.kind !== 'response' || !message.ok) return;
        const view = calls.get(message.id);
        if (view !== undefined) this.#positions.set(view, (message.value as { seq: number }).seq);
      });
    });
  }

  /** Remembers the page after it has settled. */
  async record(ui: LabPage, step: string, topics: readonly string[]): Promise<void> {
    await expect(async () => {
      const shown = await readPage(ui.page, topics);
      const positions = [...new Set(this.#positions.values())].sort((a, b) => a - b);
      expect(await readPage(ui.page, topics)).toEqual(shown);
      this.#pages.push({ positions, step, topics, shown });
    }).toPass();
  }

  /** Moves the slider to random recorded positions, in random order, and then back to the present. */
  async expectSamePages(ui: LabPage, random: SeededRandom): Promise<void> {
    const [min = 0, max = 0] = await ui.slider.evaluate(({ min, max }: HTMLInputElement) =>
      [min, max].map(Number),
    );
    const earlier = this.#pages.filter(({ positions }) => positions.every((seq) => seq >= min && seq < max));
    expect(earlier.length).toBeGreaterThan(this.#pages.length / 2);
    for (let left = POSITIONS_PER_RUN; left > 0; left--) {
      for (const { positions, step, topics, shown } of earlier.splice(
        random.nextInt(earlier.length || 1),
        1,
      )) {
        await test.step(`rewind to ${step} (positions ${positions})`, async () => {
          let attempt = 0;
          await expect(async () => {
            await ui.rewindTo(positions[attempt++ % positions.length] ?? 0);
            const past = await readPage(ui.page, topics);
            // A live card shows its reason only after a pause.
            for (const [name, client] of Object.entries(past.clients))
              if (shown.clients[name]?.reason === '') client.reason = '';
            expect(past).toEqual(shown);
          }).toPass({ timeout: 30_000 });
        });
      }
    }
    await ui.button('Back to live').click();
  }
}

/** Remembers what the page showed after each action, and checks that rewinding to that position shows it again. */
import { expect, type Page, test } from '@playwright/test';
import type { ServerMessage } from '#core/lab-api/transport.ts';
import type { SeededRandom } from '../../support/fakes/seeded-random.ts';
import type { LabPage } from '../pages/lab-page.ts';
import { readPage } from './read-page.ts';

const POSITIONS_PER_RUN = 10;

type Shown = Awaited<ReturnType<typeof readPage>>;

/** The pages of one run, each with the position at which it was read. */
export class PageHistory {
  readonly #pages: { seq: number; step: string; topics: readonly string[]; shown: Shown }[] = [];
  #seq = 0;

  /** Follows the events that the page receives. Call it before the page loads. */
  constructor(page: Page) {
    page.on('websocket', (socket) =>
      socket.on('framereceived', ({ payload }) => {
        const message: ServerMessage = JSON.parse(String(payload));
        if (message.kind === 'events') this.#seq = message.batch.events.at(-1)?.seq ?? this.#seq;
      }),
    );
  }

  /** Remembers the page after it has settled. */
  async record(ui: LabPage, step: string, topics: readonly string[]): Promise<void> {
    await expect(async () => {
      const shown = await readPage(ui.page, topics);
      const seq = this.#seq;
      expect(await readPage(ui.page, topics)).toEqual(shown);
      this.#pages.push({ seq, step, topics, shown });
    }).toPass();
  }

  /** Moves the slider to random recorded positions, in random order, and then back to the present. */
  async expectSamePages(ui: LabPage, random: SeededRandom): Promise<void> {
    const [min = 0, max = 0] = await ui.slider.evaluate(({ min, max }: HTMLInputElement) =>
      [min, max].map(Number),
    );
    const earlier = this.#pages.filter(({ seq }) => seq >= min && seq < max);
    expect(earlier.length).toBeGreaterThan(this.#pages.length / 2);
    for (let left = POSITIONS_PER_RUN; left > 0; left--) {
      for (const { seq, step, topics, shown } of earlier.splice(random.nextInt(earlier.length || 1), 1)) {
        await test.step(`rewind to ${step} (position ${seq})`, async () => {
          await ui.rewindTo(seq);
          await expect(async () =>
            expect(omitCountdown(await readPage(ui.page, topics))).toEqual(omitCountdown(shown)),
          ).toPass({ timeout: 10_000 });
        });
      }
    }
    await ui.button('Back to live').click();
  }
}

/** The countdown appears after a delay, whereas the clock of a position stops at its last event. */
function omitCountdown(shown: Shown): Shown {
  return { ...shown, overview: { ...shown.overview, countdown: '' } };
}

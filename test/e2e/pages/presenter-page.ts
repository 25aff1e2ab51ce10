import { expect, type Locator, type Page, test } from '@playwright/test';

const SCREENS = [
  { width: 1280, height: 720, colorScheme: 'light' },
  { width: 1920, height: 1080, colorScheme: 'dark' },
] as const;
/** The smallest text that the back row can read, in pixels. */
const TEXT_SIZE_MIN = 18;
/** The smallest text while Controls are open, in pixels. The buttons and the logs then share the slide. */
export const CONTROLS_TEXT_SIZE_MIN = 14;

/** Runs in the page. Returns the texts of the headline and the figure that are too small, and any text that is cut off. */
function findIllegibleText(main: Element, sizeMin: number): string[] {
  if (main.querySelector('section[aria-busy="true"]')) return ['the figure is loading'];
  const isClippedBy = (box: DOMRect, ancestor: Element): boolean => {
    if (ancestor !== main && getComputedStyle(ancestor).overflow === 'visible') return false;
    const { left, right, top, bottom } = ancestor.getBoundingClientRect();
    // A text's box is taller than its letters.
    const slack = box.height / 4;
    return (
      box.left < left - 1 || box.right > right + 1 || box.top < top - slack || box.bottom > bottom + slack
    );
  };
  const problems: string[] = [];
  const walker = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const text = node.textContent?.trim();
    const element = node.parentElement;
    // A sequence diagram hides its earlier rows, and says so.
    if (!text || !element || element.closest('.sr-only, title, [data-covered]')) continue;
    const style = getComputedStyle(element);
    const size = Number.parseFloat(style.fontSize) * Number(style.getPropertyValue('--scale') || 1);
    if (size < sizeMin && !element.closest('footer')) problems.push(`"${text}" has ${size.toFixed(1)} px`);
    const range = document.createRange();
    range.selectNode(node);
    const box = range.getBoundingClientRect();
    // A system view with clients scrolls a long log, and counts the earlier offsets.
    const edge = element
      .closest('.system:not(.whole-log) .lane')
      ?.querySelector('.edge')
      ?.getBoundingClientRect();
    if (edge && box.right <= edge.right) continue;
    for (
      let ancestor: Element | null = element;
      ancestor && main.contains(ancestor);
      ancestor = ancestor.parentElement
    )
      if (box.width > 0 && isClippedBy(box, ancestor)) problems.push(`"${text}" is clipped`);
  }
  return [...new Set(problems)];
}

/** Page object for the presenter view, in either language. */
export class PresenterPage {
  readonly main: Locator;
  readonly headline: Locator;
  readonly #page: Page;
  #pictureCount = 0;

  constructor(page: Page) {
    this.#page = page;
    this.main = page.getByRole('main', { name: /^(Presenter view|발표 화면)$/ });
    this.headline = this.main.getByRole('heading', { level: 1 });
  }

  async open(): Promise<void> {
    await this.#page.keyboard.press('p');
    await expect(this.headline).toBeVisible();
  }

  /** Opens the view, and checks that it has full screen and a wake lock until `leave` closes it. */
  async expectToHoldScreen(
    leave: () => Promise<unknown>,
    isFullScreen = () => this.#page.evaluate(() => document.fullscreenElement !== null),
  ): Promise<void> {
    const locks = await this.#page.evaluateHandle(() => {
      const granted: WakeLockSentinel[] = [];
      navigator.wakeLock.request = async (type) => {
        const lock = await WakeLock.prototype.request.call(navigator.wakeLock, type);
        granted.push(lock);
        return lock;
      };
      return granted;
    });
    const read = async () => ({
      isFullScreen: await isFullScreen(),
      isAwake: await locks.evaluate((granted) => granted.some(({ released }) => !released)),
    });
    await this.open();
    await expect.poll(read).toEqual({ isFullScreen: true, isAwake: true });
    await leave();
    await expect(this.main).toBeHidden();
    await expect.poll(read).toEqual({ isFullScreen: false, isAwake: false });
  }

  /** Switches the language with the command palette. */
  async toggleLanguage(): Promise<void> {
    const html = this.#page.locator('html');
    const isEnglish = (await html.getAttribute('lang')) === 'en';
    await this.#page.keyboard.press('ControlOrMeta+k');
    const name = isEnglish ? '한국어로 바꾸기' : 'Switch to English';
    await this.#page.getByRole('combobox').fill(name);
    await this.#page.getByRole('option', { name }).first().click();
    await expect(html).toHaveAttribute('lang', isEnglish ? 'ko' : 'en');
    await expect(this.#page.getByRole('dialog')).toBeHidden();
  }

  /** Presses a key of a presentation remote and waits for the next slide. */
  async press(key: 'PageDown' | 'PageUp'): Promise<void> {
    const slide = this.main.locator('header, figure, code, table');
    const before = await slide.allTextContents();
    await this.#page.keyboard.press(key);
    await expect.poll(() => slide.allTextContents()).not.toEqual(before);
  }

  /** Checks the slide on each screen. */
  async expectLegible(): Promise<void> {
    await expect(this.main.getByRole('figure').first()).toBeVisible();
    await this.expectLegibleText();
  }

  /** Like `expectLegible`, for a slide that need not have a figure. */
  async expectLegibleText(): Promise<void> {
    for (const { colorScheme, ...size } of SCREENS) {
      await this.#page.setViewportSize(size);
      await this.#page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await this.expectLegibleSlide();
    }
  }

  /** Checks the slide at the present size. With `PRESENTER_PICTURES=1` it also saves a picture in the test's output folder. */
  async expectLegibleSlide(textSizeMin = TEXT_SIZE_MIN): Promise<void> {
    await expect
      .configure({ soft: true })
      .poll(() => this.main.evaluate(findIllegibleText, textSizeMin), {
        message: `${await this.headline.textContent()}`,
      })
      .toEqual([]);
    if (process.env['PRESENTER_PICTURES'])
      await this.#page.screenshot({ path: test.info().outputPath(`${this.#pictureCount++}.png`) });
  }

  /** Checks each slide in English, from the last to the first, and then forwards in Korean. */
  async expectLegibleStory(): Promise<void> {
    const counter = await this.main.getByText(/^Step \d+ of \d+$/).textContent();
    const count = Number(counter?.split(' ').at(-1));
    expect(count).toBeGreaterThan(1);
    for (const key of ['PageUp', 'PageDown'] as const) {
      await this.expectLegible();
      for (let step = 1; step < count; step++) {
        await this.press(key);
        await this.expectLegible();
      }
      await this.toggleLanguage();
    }
  }
}

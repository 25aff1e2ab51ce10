import net from 'node:net';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { AREAS, type Area } from '../../renderer/app/areas.ts';
import { en } from '../../renderer/i18n/en.ts';
import { ko } from '../../renderer/i18n/ko.ts';
import { expectNoViolations } from './accessibility.ts';
import { CallGate } from './call-gate.ts';
import { test } from './lab-fixture.ts';
import { ChallengePage } from './pages/challenge-page.ts';
import { DEMO_BUTTONS, LabPage } from './pages/lab-page.ts';

/** Only a log snapshot has these two tabs of Inspect. */
const LAB_AREAS = AREAS.filter((area) => area !== 'replay' && area !== 'whatIf');

/** Multi-word English messages that have no placeholders and differ from their Korean translation. */
const ENGLISH = new Set(
  (Object.keys(en) as (keyof typeof en)[])
    .filter((key) => en[key] !== ko[key] && !en[key].includes('{') && en[key].includes(' '))
    .map((key) => en[key] as string),
);

/** Returns every text node, `aria-label` and `title` in the document. */
function collectTexts(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const texts: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      texts.push((node.nodeValue ?? '').trim());
    }
    for (const element of document.querySelectorAll('[aria-label], [title]')) {
      texts.push(element.getAttribute('aria-label') ?? '', element.getAttribute('title') ?? '');
    }
    // Terms split a sentence into several text nodes.
    for (const sentence of document.querySelectorAll(':has(> [data-term])'))
      texts.push(sentence.textContent ?? '');
    return texts.filter((text) => text !== '');
  });
}

test('the first launch offers three entries, and Space starts the demo', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await page.goto(lab.url);
  const entries = page.getByRole('main').getByRole('button');
  await expect(entries).toHaveText([/Study the course/, /Watch the fencing demo/, /Open the sandbox/]);
  expect(
    await page.locator('button, a, input, [tabindex="0"]:not([role="radiogroup"])').count(),
  ).toBeLessThanOrEqual(15);
  await entries.nth(1).click();
  await expect(ui.step(DEMO_BUTTONS[0])).toBeEnabled();
  await page.keyboard.press('Space');
  await expect(ui.step(DEMO_BUTTONS[1])).toBeEnabled();
  await expect(ui.inspector).toBeHidden();

  await test.step('Inspect returns to its last tab', async () => {
    await page.keyboard.press('4');
    await page.getByRole('tab', { name: 'Logs' }).press('ArrowRight');
    await page.keyboard.press('Enter');
    await page.keyboard.press('1');
    await expect(ui.area('Course')).toHaveAttribute('aria-current', 'page');
    await page.keyboard.press('4');
    await expect(page).toHaveTitle('Transactions – Fencepost');
  });
});

test('the top bar shows a broker address that accepts connections', async ({ page, lab }) => {
  await new LabPage(page).open(lab.url);
  const address = page.getByRole('banner').getByText(/^127\.0\.0\.1:\d+$/);
  const [host = '', port = ''] = ((await address.textContent()) ?? '').split(':');
  await new Promise<void>((resolve, reject) => {
    const socket = net.connect({ host, port: Number(port) }, () => {
      socket.destroy();
      resolve();
    });
    socket.on('error', reject);
  });
});

test('a tab that outlives its lab reports that nothing is saved, in its own language', {
  tag: '@long',
}, async ({ page, lab }) => {
  await lab.call('lab.updateWindowSettings', { language: 'ko' });
  await page.goto(lab.url);
  const game = new ChallengePage(page, 'lost-ack', 'ko');
  await game.open();
  await lab.quit();
  await lab.launch();
  await expect(page.getByText('이 창은 더 이상 실습 환경에 연결되어 있지 않습니다.')).toBeVisible();
  await expect(page.getByText('다시 연결하는 중')).toBeHidden();
  await game.button('challenge.hint').click();
  await expect(page.getByText(/연결되어 있지 않아/).first()).toBeVisible();
  await expect(page.getByText('not connected')).toHaveCount(0);
});

test('needs the access token once, and keeps it out of the address bar (INV-13)', { tag: '@long' }, async ({
  page,
  context,
  lab,
}) => {
  const [address = ''] = lab.url.split('#');
  await page.goto(address);
  await expect(page.getByText('The URL has no access key')).toBeVisible();
  await expect(page.getByText(/Open the full URL/)).toBeVisible();
  await page.goto(`${address}#of-another-run`);
  await expect(page.getByText('Invalid access key')).toBeVisible();

  const firstEntry = { name: /Study the course/ };
  await page.goto(lab.url);
  await expect(page.getByRole('button', firstEntry)).toBeVisible();
  await expect(page).toHaveURL(address);
  await page.goto(lab.url);
  await expect(page).toHaveURL(address);

  const second = await context.newPage();
  await second.goto(address);
  await expect(second.getByRole('button', firstEntry)).toBeVisible();
  await second.goto(`${address}#from-a-link`);
  await expect(second.getByText('Invalid access key')).toBeVisible();
  await page.reload();
  await expect(page.getByRole('main').getByRole('heading', { level: 1 })).toBeAttached();
});

test('a second window shows the same demo', { tag: '@long' }, async ({ page, context, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  const second = new LabPage(await context.newPage());
  await second.open(lab.url);
  await ui.step(DEMO_BUTTONS[0]).click();
  await expect(ui.step(DEMO_BUTTONS[1])).toBeEnabled();
  await expect(second.step(DEMO_BUTTONS[1])).toBeEnabled();
  await second.step(DEMO_BUTTONS[1]).click();
  await expect(ui.step(DEMO_BUTTONS[2])).toBeEnabled();
});

/** Runs the first demo step and returns the types of animation that played. */
async function recordFirstStepAnimations(page: Page, url: string): Promise<string[]> {
  const ui = new LabPage(page);
  await ui.open(url);
  await expect(ui.step(DEMO_BUTTONS[0])).toBeEnabled();
  await page.evaluate(() => {
    const seen = new Set<string>();
    Object.assign(window, { seen });
    const look = (): void => {
      for (const animation of document.getAnimations()) {
        const durationMs = Number(animation.effect?.getComputedTiming().activeDuration);
        if (durationMs > 1) seen.add(animation.constructor.name);
      }
      requestAnimationFrame(look);
    };
    look();
  });
  await ui.step(DEMO_BUTTONS[0]).click();
  await expect(ui.step(DEMO_BUTTONS[1])).toBeEnabled();
  return page.evaluate(() => [...(window as unknown as { seen: Set<string> }).seen]);
}

test('disables animations when reduced motion is preferred', async ({ page, lab }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  expect(await recordFirstStepAnimations(page, lab.url)).toEqual([]);
  await page.getByRole('button', { name: 'Start over' }).click();
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  expect(await recordFirstStepAnimations(page, lab.url)).not.toEqual([]);
});

const OPEN = matchEitherLanguage('open.action');
const OFFSET_SUMMARY = matchEitherLanguage('offsetSummary.title');
const COUNT = matchEitherLanguage('offsetSummary.start');
const COUNT_AGAIN = matchEitherLanguage('offsetSummary.again');

/** Panels to check, each with its area and a function that opens it. */
const PANELS: readonly {
  readonly name: string;
  readonly area: Area;
  readonly go: (page: Page) => Promise<void>;
}[] = [
  {
    name: 'Open',
    area: 'logs',
    go: async (page) => {
      await page.getByRole('button', { name: OPEN }).first().click();
      await expect(page.getByRole('dialog')).toBeVisible();
    },
  },
  {
    name: 'Offset summary',
    area: 'logs',
    go: async (page) => {
      await page.getByRole('radio', { name: OFFSET_SUMMARY }).click();
      await page.getByRole('button', { name: COUNT }).click();
      await expect(page.getByRole('button', { name: COUNT_AGAIN })).toBeVisible();
    },
  },
];
/** Returns a pattern that matches a message in English or Korean. */
function matchEitherLanguage(key: keyof typeof en): RegExp {
  return new RegExp(`^(${en[key]}|${ko[key]})$`);
}

/** Opens an area from the palette, in either language. */
async function goTo(page: Page, area: Area): Promise<void> {
  const name = ((await page.locator('html').getAttribute('lang')) === 'ko' ? ko : en)[`area.${area}`];
  await page.keyboard.press('Escape');
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').fill(name);
  await page.getByRole('dialog').getByRole('option', { name }).first().click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(page).toHaveTitle(area === 'start' ? 'Fencepost' : `${name} – Fencepost`);
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
}

async function look(page: Page, theme: 'dark' | 'light', language: 'en' | 'ko'): Promise<void> {
  const settings = { theme, language };
  await page.evaluate((value) => localStorage.setItem('fencepost.window', JSON.stringify(value)), settings);
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
  await expect(page.locator('html')).toHaveAttribute('lang', language);
}

/** Returns text that is clipped without an ellipsis, and controls outside the viewport. */
function findClippedElements(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const scrolls = (element: Element): boolean => /auto|scroll/.test(getComputedStyle(element).overflow);
    const found: string[] = [];
    for (const element of document.querySelectorAll('button, h1, h2, [role="tab"], [role="radio"], label')) {
      const box = element.getBoundingClientRect();
      if (box.width === 0 || box.height === 0 || element.matches('.sr-only')) continue;
      const style = getComputedStyle(element);
      const isClipped = element.scrollWidth > element.clientWidth + 1 && style.overflow !== 'visible';
      if (isClipped && style.textOverflow !== 'ellipsis') found.push(`cut: ${element.textContent?.trim()}`);
      let scrollParent = element.parentElement;
      while (scrollParent !== null && !scrolls(scrollParent) && scrollParent !== document.body)
        scrollParent = scrollParent.parentElement;
      const hasNoScrollParent = scrollParent === null || scrollParent === document.body;
      if (hasNoScrollParent && (box.right > innerWidth + 1 || box.bottom > innerHeight + 1 || box.left < -1))
        found.push(`outside: ${element.textContent?.trim()}`);
    }
    return found;
  });
}

test('every area passes the axe WCAG checks in both themes and is fully translated into Korean', async ({
  page,
  lab,
}) => {
  test.slow();
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.playDemo();
  for (const theme of ['dark', 'light'] as const) {
    await look(page, theme, 'en');
    for (const area of LAB_AREAS) {
      await goTo(page, area);
      await expectNoViolations(page, `${area}, ${theme}`);
    }
    for (const { name, area, go } of PANELS) {
      await goTo(page, area);
      await go(page);
      await expectNoViolations(page, `${name}, ${theme}`);
      await page.keyboard.press('Escape');
    }
  }
  await look(page, 'dark', 'ko');
  for (const area of LAB_AREAS) {
    await goTo(page, area);
    const english = (await collectTexts(page)).filter((text) => ENGLISH.has(text));
    expect(english, area).toEqual([]);
    await expectNoViolations(page, `${area}, Korean`);
  }
});

test('nothing is clipped at 1280x800 in either language, and focus is always visible', async ({
  page,
  lab,
}) => {
  test.slow();
  await page.setViewportSize({ width: 1280, height: 800 });
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.playDemo();
  for (const language of ['en', 'ko'] as const) {
    await look(page, 'dark', language);
    for (const area of LAB_AREAS) {
      await goTo(page, area);
      expect(await findClippedElements(page), `${area}, ${language}`).toEqual([]);
      await page.keyboard.press('Tab');
      for (let step = 0; step < 12; step++) {
        const seen = await page.evaluate(() => {
          const at = document.activeElement;
          if (at === null || at === document.body) return 'the page';
          // A text field draws its focus outline on a wrapper element.
          const frames = [at, at.parentElement, at.parentElement?.parentElement ?? null];
          const hasOutline = frames.some((value) => {
            if (value === null) return false;
            const { outlineStyle, outlineWidth } = getComputedStyle(value);
            return outlineStyle !== 'none' && Number.parseFloat(outlineWidth) >= 1;
          });
          return hasOutline ? '' : at.outerHTML.slice(0, 160);
        });
        expect(['', 'the page'], `${area}, ${language}: ${seen}`).toContain(seen);
        await page.keyboard.press('Tab');
      }
    }
  }
});

test('the palette selects a better result that loads after the query was typed', async ({ page, lab }) => {
  const calls = await CallGate.install(page);
  calls.hold('lessons.');
  await new LabPage(page).open(lab.url);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox').fill('C39');
  const selected = page.getByRole('dialog').getByRole('option', { selected: true });
  await expect(selected).toContainText('see C39');
  calls.release();
  await expect(selected).toContainText('A zombie producer');
});

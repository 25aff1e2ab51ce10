import { test } from './browser-fixture.ts';
import { waitForUrl } from './lab-fixture.ts';
import { ENDINGS, expectCleanEnding } from './npm-start.ts';

for (const { title, tag, end } of ENDINGS)
  test(`browser mode saves the run after ${title}`, { tag }, ({ page }, { timeout }) =>
    expectCleanEnding(end, {
      args: ['--browser', '--no-open', '--ui-port=0'],
      openPage: async (npm) => page.goto(await waitForUrl(npm, timeout)).then(() => page),
    }),
  );

/** The last slide of an experiment that was run again. `RESULT_PICTURES=1` saves pictures in each test's output folder. */
import { pathToFileURL } from 'node:url';
import { expect, type Page } from '@playwright/test';
import type { RerunOptions } from '#core/lab-api/experiment/experiment-contract.ts';
import { SELECTION_WITH_DELETED } from '#core/lab-api/views/snapshot-views.ts';
import { CHANGES, ORDER_PATTERN, RESULT_TOPIC, ResultScripts } from '../support/lab/result-scripts.ts';
import { expectNoViolations } from './accessibility.ts';
import { type LabFixture, test } from './lab-fixture.ts';
import { StepControl } from './pages/step-control.ts';

interface Case {
  readonly play: (user: ResultScripts) => Promise<void>;
  readonly options: Partial<RerunOptions>;
  /** One for each panel. */
  readonly verdicts: readonly RegExp[];
}

const LONG = 'eu-west-1.checkout-platform.payment-orchestration';
const CASES: { readonly [name: string]: Case } = {
  'a zombie': {
    play: (user) => user.fenceZombie(),
    options: { settings: CHANGES.otherId },
    verdicts: [/each of 4 records once/, /ORD-3 and ORD-4 are stored twice/],
  },
  'a zombie that writes': {
    play: (user) => user.fenceZombie({}, 'send'),
    options: { settings: CHANGES.otherId },
    verdicts: [/each of 4 records once.*ORD-5/s, /ORD-3 and ORD-4 are waiting/],
  },
  'a lost ACK': {
    play: (user) => user.loseAck({ template: { ...ORDER_PATTERN, key: null } }),
    options: { settings: CHANGES.idempotence },
    verdicts: [
      /(?=.*2 records are stored twice).*Idempotence off/s,
      /(?=.*each of 4 records once).*Idempotence on/s,
    ],
  },
  'a late EndTxn': {
    play: (user) => user.delayEndTxn(),
    options: { transactionVersion: 2 },
    verdicts: [/ORD-3 and ORD-4 are committed by the late EndTxn/, /each of 2 records once/],
  },
  read_uncommitted: {
    play: (user) => user.abortBesideConsumer(),
    options: { settings: [{ process: 'B', key: 'isolation.level', value: 'read_uncommitted' }] },
    verdicts: [/billing receives each of 2 records once/, /billing receives the aborted ORD-1 and ORD-2/],
  },
  'an unchanged run': {
    play: (user) => user.fenceZombie({ recordsPerTransaction: 10 }),
    options: {},
    verdicts: [/each of 20 records once/],
  },
  'long names and many records': {
    async play(user) {
      const template = { ...ORDER_PATTERN, key: '서울특별시-강남구-주문번호-{n}' };
      await user.fenceZombie({
        topic: `${LONG}.orders`,
        transactionalId: LONG,
        template,
        recordsPerTransaction: 1250,
      });
      await user.press(await user.start({ topic: `${LONG}.orders`, transactionalId: null }), 'send');
    },
    options: { settings: CHANGES.otherId },
    verdicts: [/each of 2,502 records once/, /1,250 records are stored twice/],
  },
};

/** Records a case, runs it again at once and exports the page. */
async function exportRerun(lab: LabFixture, { play, options }: Case, path: string): Promise<void> {
  const waitFor = (assertion: () => Promise<void>) =>
    expect(assertion).toPass({ intervals: [20], timeout: 30_000 });
  await lab.call('topics.create', { topic: RESULT_TOPIC, partitions: 1 });
  await play(new ResultScripts({ call: (name, input) => lab.call(name, input), waitFor }));
  await lab.call('experiments.start', { unticked: [], settings: [], firstStop: 100, ...options });
  await waitFor(async () => expect((await lab.call('experiments.describe', null))?.end).toBeTruthy());
  await lab.call('snapshots.export', { ...SELECTION_WITH_DELETED, scenario: null, format: 'html', path });
}

async function expectToFit(page: Page, name: string): Promise<void> {
  const countScrolling = () =>
    [...document.querySelectorAll('figure, figure section')].filter(
      (each) => each.scrollWidth > each.clientWidth + 1 || each.scrollHeight > each.clientHeight + 2,
    ).length;
  await expect
    .configure({ soft: true })
    .poll(() => page.evaluate(countScrolling))
    .toBe(0);
  if (process.env['RESULT_PICTURES']) await page.screenshot({ path: test.info().outputPath(`${name}.png`) });
}

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

for (const [name, each] of Object.entries(CASES))
  test(`ends the exported page with the result of ${name}`, {
    tag: name === 'a zombie' ? '@long' : [],
  }, async ({ page, lab }) => {
    const path = test.info().outputPath('rerun.html');
    await exportRerun(lab, each, path);
    await page.goto(pathToFileURL(path).href);
    await new StepControl(page).show(-1);
    const panels = page.getByRole('figure').getByRole('region');
    await expect(panels).toHaveText(each.verdicts);
    await expectToFit(page, 'en');
    await expectNoViolations(page, name);

    await page.getByRole('button', { name: 'Dark theme' }).click();
    await page.getByRole('button', { name: '한국어' }).click();
    await expect(panels.first()).toHaveAccessibleName(/원래 설정|이번 실행/);
    await expectToFit(page, 'ko');
  });

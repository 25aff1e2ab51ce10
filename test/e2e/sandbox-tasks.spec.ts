/** Tasks that a new user must be able to complete from an empty sandbox, in at most ten actions each. */
import { expect, type Locator } from '@playwright/test';
import { toHeadline } from '../support/headline.ts';
import { expectNoViolations } from './accessibility.ts';
import { test as base } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { RecipePage } from './pages/recipe-page.ts';

const ACTIONS_MAX = 10;

/** The sandbox, with a count of the user's actions. */
class CountingPage extends LabPage {
  actionCount = 0;

  /** Clicks elements, or buttons given by name. */
  async click(...targets: (string | Locator)[]): Promise<void> {
    for (const target of targets) {
      this.actionCount++;
      await (typeof target === 'string' ? this.button(target) : target).click();
    }
  }

  readonly recipe = new RecipePage(this.page);

  async choose(name: string): Promise<void> {
    this.actionCount += 2;
    await this.recipe.choose(name);
  }

  /** Presses the named buttons in order, each once it is the only one with the ring. */
  async follow(...names: string[]): Promise<void> {
    const highlighted = this.page.locator('main [aria-current="step"]');
    for (const name of names) {
      await expect(highlighted).toHaveText([name]);
      await this.click(highlighted);
    }
  }

  /** Starts a recipe and follows it to its end. */
  async complete(recipe: string, ...names: string[]): Promise<void> {
    await this.choose(recipe);
    await this.follow(...names);
    await this.recipe.expectStatus('reached');
  }

  cells(name: RegExp = /offset \d+/): Locator {
    return this.lane('payments').getByRole('gridcell', { name });
  }
}

const test = base.extend<{ ui: CountingPage }>({
  ui: async ({ page, lab }, use) => {
    const ui = new CountingPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    await use(ui);
    expect(ui.actionCount).toBeLessThanOrEqual(ACTIONS_MAX);
  },
});

test.use({ viewport: { width: 1366, height: 768 } });

test.describe('from an empty sandbox', () => {
  test('a lost ACK causes a duplicate, until the producer is made idempotent', { tag: '@long' }, async ({
    page,
    ui,
  }) => {
    await ui.complete('Cause a duplicate', 'Lose next ACK', 'Send');
    await expect(ui.status).toContainText('the broker stored a duplicate');
    await expect(ui.cells()).toHaveCount(2);
    await ui.click('Configure', page.getByRole('radio', { name: 'Idempotent' }), 'Apply and restart');
    await ui.click('Lose next ACK', 'Send');
    await expect(ui.status).toContainText('idempotence prevented a duplicate');
    await expect(ui.cells()).toHaveCount(3);
  });

  test('idempotence prevents a duplicate', async ({ ui }) => {
    await ui.complete('Prevent the duplicate', 'Lose next ACK', 'Send');
    await expect(ui.status).toContainText('idempotence prevented a duplicate');
    await expect(ui.cells()).toHaveCount(1);
  });

  test('acks=0 loses a record', async ({ ui }) => {
    await ui.complete('Lose a record', 'Lose next request', 'Send');
    await expect(ui.status).toContainText(toHeadline('recordsLost'));
    await ui.click('Send');
    await expect(ui.status).toContainText('starts at offset 0');
    await expect(ui.cells()).toHaveCount(1);
  });

  test('a sticky batch fills and is sent, and the partition changes', async ({ page, ui }) => {
    await ui.choose('Watch a sticky batch fill');
    const note = page.getByRole('tabpanel').locator('.partitioner');
    for (const count of [1, 2, 3]) {
      await ui.follow('Send');
      await expect(ui.status).toContainText(new RegExp(`${count} records? waits? in A’s batch`));
      if (count === 1) await expect(note).toContainText(/74 B since \S+ was picked.*220 B/);
    }
    await ui.follow('Send');
    await expect(page.getByRole('tabpanel')).toContainText('the next record did not fit');
    // The partitioner may pick the same partition again, so these presses are not counted.
    for (let count = 5; !/choice was \S+\./.test((await note.textContent()) ?? ''); count++) {
      const before = (await note.textContent()) ?? '';
      await ui.button('Send').click();
      await expect(page.getByRole('tabpanel')).toContainText(`item-${count}`);
      await expect(note).not.toHaveText(before);
    }
    await ui.recipe.expectStatus('reached');
  });

  test('an open transaction blocks the LSO, and a restart releases it', async ({ page, ui }) => {
    await ui.choose('Block and unblock the LSO');
    await ui.follow('Send');
    await expect(ui.status).toContainText('stored a new record');
    await ui.follow('Kill');
    await expect(ui.status).toContainText(toHeadline('process', { change: 'killed', isOpen: 'true' }));
    await expect(page.getByRole('timer')).toContainText('times out in');
    await ui.recipe.press('Send from B', 'Send from B');
    const received = page.getByRole('region', { name: 'read_uncommitted' }).getByRole('listitem');
    await expect(received).toHaveCount(3);
    await expect(page.getByRole('region', { name: 'read_committed' })).toContainText('0 records');
    await ui.follow('Restart');
    await expect(ui.status).toContainText(toHeadline('restarted', { abortEpoch: 1 }));
    await expect(ui.cells(/ABORT marker/)).toBeVisible();
    await ui.recipe.expectStatus('reached');
    await expect(page.getByRole('region', { name: 'read_committed' })).toContainText('2 records');
    await expect(received).toHaveText([/aborted x-1/, /g-1/, /g-2/]);
  });

  test('a second instance fences a zombie', async ({ ui }) => {
    await ui.choose('Fence a zombie');
    await ui.follow('Send');
    await expect(ui.status).toContainText('stored a new record');
    await ui.follow('Pause', 'Second instance');
    await expect(ui.status).toContainText(toHeadline('zombie', { by: 'B' }));
    await ui.follow('Resume', 'Send');
    await expect(ui.status).toContainText(
      toHeadline('fenced', { call: 'write', by: 'B', cause: 'newInstance' }),
    );
    await expect(ui.rejectedCell('payments')).toBeVisible();
    await ui.recipe.expectStatus('reached');
    await expect(ui.client('A')).toContainText('It cannot commit new records');
  });

  test('a killed processor commits its output once, also after an early commit', { tag: '@long' }, async ({
    ui,
  }) => {
    await ui.choose('Kill a processor');
    await ui.follow('Send');
    await expect(ui.recipe.next).toContainText('Kill');
    await ui.click('Commit');
    await ui.follow('Send', 'Kill', 'Restart', 'Commit');
    await expect(ui.status).toContainText(toHeadline('processed', { readCount: 2 }));
    await ui.recipe.expectStatus('reached');

    await ui.click('Other producers', 'Processor…');
    await ui.page.getByRole('dialog').getByRole('textbox').first().fill('orders');
    await expect(ui.page.getByRole('dialog').getByRole('textbox').last()).toHaveValue('orders-out');
  });

  test('acks=1 loses an acknowledged record after a switch to three brokers', async ({ ui }) => {
    await ui.complete(
      'Lose an acknowledged record',
      'Hold replication',
      'Send',
      'Kill',
      'Hold replication',
      'Start',
    );
    await expect(ui.status).toContainText('truncated payments-0 to match the leader');
    await expect(ui.page.getByRole('figure')).toContainText('acknowledged, then lost');
  });

  for (const hasRecipe of [true, false]) {
    const how = hasRecipe ? 'with the recipe' : 'unguided';

    test(`an abort across two segments leads to its .txnindex entry, ${how}`, async ({ ui }) => {
      if (hasRecipe) {
        await ui.choose('Abort across two segments');
        await ui.follow('Send', 'Roll segment', 'Send', 'Abort');
      } else {
        await ui.click('Add producer', 'next x-1');
        await ui.page.getByLabel('Key', { exact: true }).fill('alice');
        await ui.click('Send', 'Roll segment');
        await expect(ui.status).toContainText('rolled a new segment at offset 1');
        await ui.click('Roll segment');
        await expect(ui.page.getByText(/active segment.* is empty/)).toBeVisible();
        await ui.click('Send');
        await expect(ui.cells()).toHaveCount(2);
        await ui.click('Abort');
      }
      await expect(ui.status).toContainText('00000000000000000001.txnindex');
      await ui.click(ui.cells(/offset 2/));
      await expect(ui.inspector).toContainText('.txnindex offsets 0..2');
      if (hasRecipe) await ui.recipe.expectStatus('reached');
    });

    test(`a tombstone and compaction remove a key's values, ${how}`, async ({ page, ui }) => {
      if (hasRecipe) {
        await ui.choose('Compact a key away');
        await ui.follow('Send');
        await expect(ui.cells()).toHaveCount(1);
        await ui.click(ui.cells());
        await expect(ui.inspector).toBeVisible();
        await ui.follow('Send', 'Send tombstone', 'Roll segment');
      } else {
        await ui.click(
          'Add producer',
          'Edit topic',
          page.getByRole('radio', { name: 'compact', exact: true }),
        );
        await ui.click('Save', 'Send', 'More', 'Send tombstone', 'Commit');
        await expect(ui.cells()).toHaveCount(3);
        await ui.click('Roll segment');
      }
      await ui.click('Clean up');
      // The cleaner's own timer can fire between the last two clicks.
      await expect(ui.status).toContainText(/newer records? with the same key|already compacted/);
      await expect(ui.cells(/offset gap/)).toHaveCount(hasRecipe ? 2 : 1);
      await expect(ui.inspector).toBeHidden();
      await expect(ui.cells(/tombstone/)).toHaveCount(1);
      await expect(page.getByRole('region', { name: 'read_committed' })).toContainText(
        /tombstone\s+1 record/,
      );
      if (hasRecipe) await ui.recipe.expectStatus('reached');
      await ui.slider.press('ArrowLeft');
      await expect(ui.button('Roll segment')).toHaveCount(0);
    });
  }

  test('the next recipe removes only the clients of the previous one', async ({ ui, lab }) => {
    await ui.choose('Fence a zombie');
    await ui.recipe.finish();
    await ui.click('Add producer');
    await expect(ui.client('C')).toBeVisible();
    await ui.choose('Cause a duplicate');
    await expect(ui.client('D')).toBeVisible();
    expect((await lab.call('producers.list', {})).value).toMatchObject([
      { id: 'C', exit: null },
      { id: 'D' },
    ]);
    const { value: lanes } = await lab.call('lanes.list', { topics: ['payments'], recordsMax: 10 });
    expect(lanes[0]?.batches).toHaveLength(2);
  });

  test('the transaction of an abandoned recipe is aborted without a headline', async ({ ui, lab }) => {
    await ui.choose('Fence a zombie');
    await ui.follow('Send');
    await expect(ui.status).toContainText('stored a new record');
    await ui.choose('Cause a duplicate');
    await expect(ui.status).toContainText('A is ready to send');
    await expect
      .poll(() => lab.call('transactions.list', {}))
      .toMatchObject({ value: [{ state: 'CompleteAbort' }] });
    await ui.click('Close the recipe');
    await expect(ui.recipe.bar).toBeHidden();
    const { value: moments } = await lab.call('story.moments', { sinceSeq: 0 });
    expect(moments.map(({ name }) => name)).toEqual(['readyToBegin', 'stored', 'ready']);
    await expect(ui.status).toContainText('A is ready to send');
  });

  test('the next recipe shows its own topic, not the one that was edited', async ({ page, ui }) => {
    await ui.choose('Fence a zombie');
    await page.getByRole('button', { name: 'Edit topic' }).click();
    await page.getByRole('radio', { name: 'compact', exact: true }).click();
    await ui.click('Save');
    await ui.choose('Cause a duplicate');
    await expect(ui.recipe.next).toContainText('Lose the next ACK');
    await expect(page.getByRole('region', { name: 'Consumers' })).toContainText(/A consumer of (?!payments)/);
  });

  test('a recipe leads back to its client, and confirms a restart that would remove it', async ({ ui }) => {
    await ui.choose('Cause a duplicate');
    await ui.follow('Lose next ACK');
    await ui.addProducer({ guarantee: 'Idempotent' });
    await ui.recipe.press('Send from A');
    await expect(ui.selectedClient).toContainText('Producer A');
    await ui.click(
      'Things to try',
      ui.page.getByRole('button', { name: 'Lose an acknowledged record' }),
      'Cancel',
    );
    await ui.recipe.expectStatus('reached');
    await expect(ui.clients).toHaveCount(2);
  });

  for (const colorScheme of ['light', 'dark'] as const) {
    test(`a transaction can be run by keyboard, without axe violations in the ${colorScheme} theme`, {
      tag: colorScheme === 'light' ? '@long' : [],
    }, async ({ page, ui }) => {
      const activate = async (target: Locator): Promise<void> => {
        await expect(target).toBeEnabled();
        while (!(await target.evaluate((element) => element === document.activeElement)))
          await page.keyboard.press('Tab');
        await page.keyboard.press('Enter');
      };
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
      await expectNoViolations(page, 'empty');
      await activate(page.getByRole('button', { name: 'Fence a zombie' }));
      await activate(ui.button('Send'));
      await expect(ui.status).toContainText('stored a new record');
      await expectNoViolations(page, 'open transaction');
      await activate(ui.button('Commit'));
      await expect(ui.status).toContainText('A committed its transaction');
      await activate(page.getByRole('tab', { name: 'System' }));
      for (const name of ['Sequence', 'Batches']) {
        await page.keyboard.press('ArrowRight');
        await expect(page.getByRole('tabpanel', { name })).toContainText('x-1');
        await expectNoViolations(page, name);
      }
    });
  }
});

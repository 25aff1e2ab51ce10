import fs from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { LessonPage } from '../e2e/pages/lesson-page.ts';
import { test } from './desktop-window.ts';

async function openSummary(page: Page): Promise<void> {
  await new LessonPage(page).start('partitions-and-offsets');
  await page.getByRole('button', { name: 'Summary' }).click();
}

test('saves the starter project with Korean comments, and proposes its folder again', async ({ desktop }) => {
  const { page } = await desktop.start();
  const folder = desktop.path('내 과제');
  await openSummary(page);
  await page.getByRole('radio', { name: '한국어' }).click();
  await page.getByRole('button', { name: 'Java로 실행하기' }).click();
  await expect(page.getByLabel('저장할 위치')).not.toHaveValue('');
  await page.getByLabel('저장할 위치').fill(folder);
  await page.getByRole('button', { name: '프로젝트 저장' }).click();
  await expect(page.getByRole('dialog')).toContainText('exec:java@producer');
  expect(
    fs.readFileSync(`${folder}/kafka-starter/src/main/java/example/OrderProducer.java`, 'utf8'),
  ).toContain('붙여 넣으세요');

  await page.reload();
  await page.getByRole('radio', { name: 'EN', exact: true }).click();
  await openSummary(page);
  await page.getByRole('button', { name: 'Run it in Java' }).click();
  await expect(page.getByLabel('Save in')).toHaveValue(folder);
});

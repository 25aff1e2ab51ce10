/** Writes the pictures in docs/screens. */
import { fileURLToPath } from 'node:url';
import { expect, type Locator, type Page, test } from '@playwright/test';
import sharp from 'sharp';

/** Time for the record and marker animations to finish. */
const ANIMATION_MS = 1100;
const FRAME_MS = 125;
/** Time to read one step of a recording. */
const READING_MS = 2000;
/** Time for which a recording shows the pointer on a button. */
const POINTING_MS = 700;

/** Whether this run replaces the pictures, as `npm run screens` does. */
export function isUpdatingPictures(): boolean {
  return test.info().config.updateSnapshots === 'all';
}

function resolvePicture(name: string): string {
  return fileURLToPath(new URL(`../../docs/screens/${name}`, import.meta.url));
}

/** Moves the pointer out of the window, so that no tooltip or pointer ring is shown. */
function hidePointer(page: Page): Promise<void> {
  return page.mouse.move(-50, -50);
}

/** Saves the window as a PNG file with 256 colours, if this run replaces the pictures. */
export async function savePicture(page: Page, name: string): Promise<void> {
  if (!isUpdatingPictures()) return;
  await hidePointer(page);
  await page.waitForTimeout(ANIMATION_MS);
  await sharp(await page.screenshot())
    .png({ palette: true, dither: 0 })
    .toFile(resolvePicture(`${name}.png`));
}

/**
 * Records an animated WebP file in which the pointer presses elements in order. The animation pauses before each press, and ends when the
 * last element appears, without pressing it.
 */
export async function saveRecording(page: Page, name: string, buttons: readonly Locator[]): Promise<void> {
  const frames: Buffer[] = [];
  const delay: number[] = [];
  async function addFrame(durationMs: number): Promise<void> {
    frames.push(await page.screenshot());
    delay.push(durationMs);
  }

  for (const button of buttons) {
    await expect(button).toBeEnabled();
    for (const end = performance.now() + ANIMATION_MS; performance.now() < end;)
      await Promise.all([addFrame(FRAME_MS), page.waitForTimeout(FRAME_MS)]);
    const isLast = button === buttons.at(-1);
    await addFrame(isLast ? 3 * READING_MS : READING_MS);
    if (isLast) break;
    await button.hover();
    await addFrame(POINTING_MS);
    await button.click();
    await hidePointer(page);
  }
  await sharp(frames, { join: { animated: true } })
    .webp({ delay, loop: 0, quality: 85 })
    .toFile(resolvePicture(`${name}.webp`));
}

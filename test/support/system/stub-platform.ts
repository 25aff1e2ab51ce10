import { onTestFinished } from 'vitest';

/** Overrides `process.platform` until the current test ends. */
export function stubPlatform(platform: NodeJS.Platform): void {
  const actual = process.platform;
  Object.defineProperty(process, 'platform', { value: platform });
  onTestFinished(() => {
    Object.defineProperty(process, 'platform', { value: actual });
  });
}

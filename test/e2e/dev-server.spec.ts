import { fork } from 'node:child_process';
import { once } from 'node:events';
import { expect } from '@playwright/test';
import { repositoryPath } from '../support/system/files.ts';
import { test } from './browser-fixture.ts';

test('npm run dev serves a styled page that connects to the lab', async ({ page }) => {
  const server = fork(repositoryPath('build/dev.mjs'), {
    execArgv: [],
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  });
  const exited = once(server, 'exit');
  try {
    const url = await new Promise<string>((resolve, reject) => {
      server.stdout?.on('data', (chunk) => {
        const address = /^open (\S+)/m.exec(String(chunk))?.[1];
        if (address) resolve(address);
      });
      server.once('exit', (status) => reject(new Error(`The server exited with status ${status}.`)));
    });
    // Vite compiles every component during the first visit.
    await page.goto(url, { timeout: 0 });
    await expect(page.getByRole('banner')).toContainText('127.0.0.1:');
    await expect(page.locator('body')).toHaveCSS('font-family', /IBM Plex/);
    const icon = new URL(String(await page.locator('link[rel="icon"]').getAttribute('href')), url);
    expect((await page.request.get(icon.href)).headers()['content-type']).toBe('image/svg+xml');
  } finally {
    if (server.connected) server.disconnect();
    await exited;
  }
});

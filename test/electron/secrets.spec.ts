import fs from 'node:fs';
import { expect } from '@playwright/test';
import { type DesktopWindow, test } from './desktop-window.ts';

/** Replaces the keyring, which the test machine may lack. Chromium tags a ciphertext `v10` if it used its fallback key. */
function stubKeyring({ app }: DesktopWindow, keyTag: 'v10' | 'v11'): Promise<void> {
  return app.evaluate(({ safeStorage }, tag) => {
    const encrypt = (text: string) => Buffer.concat([Buffer.from(tag), Buffer.from(text).reverse()]);
    const decrypt = (bytes: Buffer) => {
      if (bytes.includes(0)) throw new Error('Wrong key');
      return bytes.subarray(tag.length).reverse().toString();
    };
    Object.assign(safeStorage, {
      isAsyncEncryptionAvailable: async () => true,
      encryptStringAsync: async (text: string) => encrypt(text),
      decryptStringAsync: async (bytes: Buffer) => ({ result: decrypt(bytes), shouldReEncrypt: false }),
    });
  }, keyTag);
}

test("encrypts secrets with a keyring, but never with Chromium's fallback key", { tag: '@long' }, async ({
  desktop,
}) => {
  const instance = await desktop.start();
  const { page } = instance;
  const encrypt = () => page.evaluate(() => window.fencepost?.encrypt('hunter2'));
  const decrypt = (text: string) => page.evaluate((base64) => window.fencepost?.decrypt(base64), text);

  await stubKeyring(instance, 'v10');
  // Only Linux has a fallback key.
  expect(await encrypt()).toEqual(process.platform === 'linux' ? null : expect.any(String));

  await stubKeyring(instance, 'v11');
  const encrypted = (await encrypt()) ?? '';
  expect(atob(encrypted)).not.toContain('hunter2');
  expect(await decrypt(encrypted)).toBe('hunter2');
  expect(await decrypt('AAAA')).toBeNull();
});

test('writes the password of a saved connection to no file in plain text', { tag: '@long' }, async ({
  desktop,
}) => {
  const instance = await desktop.start();
  const { page, sources } = instance;
  await stubKeyring(instance, 'v11');
  const bootstrap = (await page.getByRole('banner').getByText(/:\d+$/).textContent()) ?? '';
  await sources.choose('Connect to a remote cluster');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('radio', { name: 'Paste properties' }).click();
  await dialog
    .getByRole('textbox', { name: 'client.properties' })
    .fill('security.protocol=PLAINTEXT\nssl.key.password=hunter2');
  await dialog.getByLabel('Save as').fill('staging');
  await dialog.getByLabel('bootstrap.servers').fill(bootstrap);
  await dialog.getByLabel('bootstrap.servers').press('Enter');
  await expect(sources.selected(bootstrap)).toBeVisible();
  await instance.app.close();

  expect(fs.readFileSync(desktop.path('data', 'fencepost-lab.json'), 'utf8')).toMatch(
    /"encryptedSecrets": ?"/,
  );
  // Covers the data folder and Chromium's profile, which stores some strings as UTF-16.
  const leaks = fs
    .readdirSync(desktop.path(), { recursive: true, encoding: 'utf8' })
    .filter((name) => fs.lstatSync(desktop.path(name)).isFile())
    .filter((name) => {
      const bytes = fs.readFileSync(desktop.path(name));
      return bytes.includes('hunter2') || bytes.includes('hunter2', 0, 'utf16le');
    });
  expect(leaks).toEqual([]);
});

import { expect } from '@playwright/test';
import { test } from './desktop-window.ts';

test('encrypts secrets with a keyring, but never with the basic_text backend', { tag: '@long' }, async ({
  desktop,
}) => {
  test.skip(process.platform !== 'linux', 'Only Linux has storage backends.');
  const { app, page } = await desktop.start();
  const useBackend = (name: 'basic_text' | 'gnome_libsecret') =>
    app.evaluate(({ safeStorage }, backend) => {
      // The test machine may have no keyring.
      safeStorage.isEncryptionAvailable = () => true;
      safeStorage.encryptString = (text) => Buffer.from(text).reverse();
      safeStorage.decryptString = (bytes) => {
        if (bytes.includes(0)) throw new Error('Wrong key');
        return bytes.reverse().toString();
      };
      safeStorage.getSelectedStorageBackend = () => backend;
    }, name);
  const encrypt = () => page.evaluate(() => window.fencepost?.encrypt('hunter2'));
  const decrypt = (text: string) => page.evaluate((base64) => window.fencepost?.decrypt(base64), text);

  await useBackend('basic_text');
  expect(await encrypt()).toBeNull();

  await useBackend('gnome_libsecret');
  const encrypted = (await encrypt()) ?? '';
  expect(atob(encrypted)).not.toContain('hunter2');
  expect(await decrypt(encrypted)).toBe('hunter2');
  expect(await decrypt('AAAA')).toBeNull();
});

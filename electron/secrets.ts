/** Encrypts the secrets of saved connections with a key from the operating system's keychain. */
import { type BrowserWindow, ipcMain, safeStorage } from 'electron';
import { isFromPage } from './window.ts';

/** On Linux without a keyring, Chromium falls back to `basic_text`, whose key is a public constant. */
function hasKeychain(): boolean {
  if (process.platform === 'linux' && safeStorage.getSelectedStorageBackend() === 'basic_text') return false;
  return safeStorage.isEncryptionAvailable();
}

/** Registers the IPC handlers for the application's page in `window`. They return null if the keychain is unavailable. */
export function registerSecretHandlers(window: BrowserWindow): void {
  const handle = (channel: string, convert: (input: string) => string): void =>
    ipcMain.handle(channel, (event, input: unknown) => {
      try {
        return isFromPage(event, window) && typeof input === 'string' && hasKeychain()
          ? convert(input)
          : null;
      } catch {
        // The user denied access, or the secret was encrypted for another account.
        return null;
      }
    });
  handle('fencepost:encrypt', (text) => safeStorage.encryptString(text).toString('base64'));
  handle('fencepost:decrypt', (base64) => safeStorage.decryptString(Buffer.from(base64, 'base64')));
}

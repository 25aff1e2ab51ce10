/** Encrypts the secrets of saved connections with a key from the operating system's keychain. */
import { type BrowserWindow, ipcMain, safeStorage } from 'electron';
import { isFromPage } from './window.ts';

/** On Linux, Chromium starts a ciphertext with this tag if it found no keyring and used its public fallback key. */
const FALLBACK_KEY_TAG = 'v10';

async function encrypt(text: string): Promise<string | null> {
  const encrypted = await safeStorage.encryptStringAsync(text);
  const hasPublicKey = process.platform === 'linux' && encrypted.indexOf(FALLBACK_KEY_TAG) === 0;
  return hasPublicKey ? null : encrypted.toString('base64');
}

/** Also decrypts the output of the synchronous API, which earlier versions used. */
async function decrypt(base64: string): Promise<string> {
  return (await safeStorage.decryptStringAsync(Buffer.from(base64, 'base64'))).result;
}

/** Registers the IPC handlers for the application's page in `window`. They return null if the keychain is unavailable. */
export function registerSecretHandlers(window: BrowserWindow): void {
  const handle = (channel: string, convert: (input: string) => Promise<string | null>): void =>
    ipcMain.handle(channel, async (event, input: unknown) => {
      if (!isFromPage(event, window) || typeof input !== 'string') return null;
      try {
        return (await safeStorage.isAsyncEncryptionAvailable()) ? await convert(input) : null;
      } catch {
        // The user denied access, or the secret was encrypted for another account.
        return null;
      }
    });
  handle('fencepost:encrypt', encrypt);
  handle('fencepost:decrypt', decrypt);
}

import dgram from 'node:dgram';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { expect } from '@playwright/test';
// Types for the API that the preload script adds to `window`.
import type {} from '../../renderer/app/connection/desktop.ts';
import { requireFeature } from '../support/system/system-features.ts';
import { APPLICATION, LOG_DIRECTORY, test } from './desktop-window.ts';

test('sandboxes the page, exposes only the preload API and blocks navigation', { tag: '@quick' }, async ({
  desktop,
}) => {
  const { app, page } = await desktop.start();

  await test.step('exposes neither Node nor Electron', async () => {
    const preferences = await app.evaluate(({ BrowserWindow }) => {
      const [window] = BrowserWindow.getAllWindows();
      const contents = window?.webContents as unknown as { getLastWebPreferences(): Record<string, unknown> };
      const { sandbox, contextIsolation, nodeIntegration, webSecurity, webviewTag } =
        contents.getLastWebPreferences();
      return { sandbox, contextIsolation, nodeIntegration, webSecurity, webviewTag };
    });
    expect(preferences).toEqual({
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webSecurity: true,
      webviewTag: false,
    });
    const seen = await page.evaluate(() => ({
      ours: Object.keys(window.fencepost ?? {}).sort(),
      others: ['require', 'process', 'module', 'Buffer', 'ipcRenderer', 'electron'].filter(
        (name) => name in window,
      ),
    }));
    expect(seen).toEqual({
      ours: [
        'chooseTarget',
        'choosePath',
        'decrypt',
        'encrypt',
        'onLeaveFullScreen',
        'onMenu',
        'onOpen',
        'pathOf',
        'saveDiagnostics',
        'saveText',
        'setEditPending',
        'setEditRejected',
        'setLanguage',
        'setPresenting',
        'showInFolder',
      ].sort(),
      others: [],
    });
  });

  await test.step('blocks inline scripts, frames and connections', async () => {
    const outcome = await page.evaluate(async () => {
      const violated: string[] = [];
      document.addEventListener('securitypolicyviolation', (event) =>
        violated.push(event.effectiveDirective),
      );
      const script = document.createElement('script');
      script.textContent = 'window.isBroken = true';
      const frame = document.createElement('iframe');
      frame.src = 'fencepost://window/index.html';
      document.body.append(script, frame);
      const fetched = await fetch('http://127.0.0.1:9092/').then(
        () => 'fetched',
        () => 'rejected',
      );
      const file = await fetch('file:///etc/hostname').then(
        () => 'fetched',
        () => 'rejected',
      );
      while (!violated.includes('frame-src')) await new Promise((resolve) => setTimeout(resolve, 10));
      script.remove();
      frame.remove();
      return { violated: [...new Set(violated)].sort(), isBroken: 'isBroken' in window, fetched, file };
    });
    expect(outcome).toEqual({
      violated: ['connect-src', 'frame-src', 'script-src-elem'],
      isBroken: false,
      fetched: 'rejected',
      file: 'rejected',
    });
  });

  await test.step('denies device, notification and clipboard-read permissions', async () => {
    const states = await page.evaluate(async () => {
      const names = ['geolocation', 'notifications', 'camera', 'microphone', 'midi', 'clipboard-read'];
      const queries = names.map((name) => navigator.permissions.query({ name: name as PermissionName }));
      return (await Promise.all(queries)).map(({ state }) => state);
    });
    expect(new Set(states)).toEqual(new Set(['denied']));
  });

  await test.step('does not serve paths outside the renderer directory', async () => {
    // The page cannot read a response, so the main process makes the requests.
    const fetchStatus = (file: string) =>
      app.evaluate(async ({ net }, url) => (await net.fetch(url)).status, `fencepost://window/${file}`);
    expect(await fetchStatus('index.html')).toBe(200);
    // The last two have a file type that is served.
    for (const target of ['../main.cjs', '../replay.html', '../../package.json']) {
      const absolute = path.join(APPLICATION, 'dist/renderer', target);
      expect(fs.existsSync(absolute), absolute).toBe(true);
      const parents = ['../', '..%2f', '%2e%2e/', '%2e%2e%2f', '..%5c', '..%252f'];
      for (const file of [absolute, ...parents.map((parent) => target.replaceAll('../', parent))])
        expect(await fetchStatus(file), file).toBe(404);
    }
  });

  await test.step('blocks new windows and navigation', async () => {
    // Use webContents directly, because Playwright would wait for the blocked navigation.
    const outcome = await app.evaluate(async ({ BrowserWindow }) => {
      const [own] = BrowserWindow.getAllWindows();
      const contents = own?.webContents;
      const before = contents?.getURL();
      const isRefused: unknown = await contents?.executeJavaScript(
        `window.open('https://example.com/') === null`,
      );
      // Chromium rejects a file URL in the renderer, with a console message, before any navigation starts.
      const blocked = new Promise<void>((resolve) => {
        contents?.on('console-message', ({ message }) => {
          if (message.startsWith('Not allowed to load local resource')) resolve();
        });
      });
      await contents?.executeJavaScript(`window.location.href = 'file:///etc/hostname'; 0`);
      await blocked;
      const prevented: unknown[] = [];
      for (const address of ['https://example.com/', 'fencepost://window/other.html']) {
        const decided = new Promise((resolve) =>
          contents?.once('will-navigate', (event) => resolve(event.defaultPrevented)),
        );
        await contents?.executeJavaScript(`window.location.href = '${address}'; 0`);
        prevented.push(await decided);
      }
      return {
        isRefused,
        prevented,
        isSame: contents?.getURL() === before,
        windows: BrowserWindow.getAllWindows().length,
      };
    });
    expect(outcome).toEqual({ isRefused: true, prevented: [true, true], isSame: true, windows: 1 });
  });
});

test('the main process ignores IPC from other windows and reveals only paths that the user chose', {
  tag: '@long',
}, async ({ desktop }) => {
  const desktopWindow = await desktop.start();
  const { app } = desktopWindow;
  await desktopWindow.stubOpenDialog(LOG_DIRECTORY);
  await desktopWindow.stubSaveDialog(LOG_DIRECTORY);

  await test.step('ignores another window with the same preload script', async () => {
    const results = await app.evaluate(async ({ app: electron, BrowserWindow }) => {
      const preload = `${electron.getAppPath()}/dist/preload.cjs`;
      const other = new BrowserWindow({ show: false, webPreferences: { preload, sandbox: true } });
      await other.loadURL('fencepost://window/index.html');
      // IPC is ordered, so a response to choosePath proves that the preceding message was handled.
      const script = `(async () => [
        await window.fencepost.choosePath('file'),
        await window.fencepost.saveDiagnostics(null).then(() => window.fencepost.chooseTarget('x')),
        await new Promise((resolve) => { window.fencepost.onOpen(resolve); window.fencepost.choosePath('file').then(resolve); }),
      ])()`;
      const responses: unknown = await other.webContents.executeJavaScript(script);
      await other.webContents.executeJavaScript(
        `window.fencepost.setLanguage('ko'); window.fencepost.choosePath('file')`,
      );
      other.destroy();
      return responses;
    });
    expect(results).toEqual([null, null, null]);
    expect(await desktopWindow.readDialogOptions()).toBeNull();
    expect(await app.evaluate(({ Menu }) => Menu.getApplicationMenu()?.items.at(-1)?.label)).toBe('Help');
  });

  await test.step("ignores invalid arguments from the application's page", async () => {
    const results = await desktopWindow.page.evaluate(() => {
      const api = window.fencepost as unknown as { [name: string]: (value: unknown) => Promise<unknown> };
      return Promise.all([
        api['choosePath']?.({ kind: 'file' }),
        api['choosePath']?.('/etc'),
        api['chooseTarget']?.(['/etc/passwd']),
      ]);
    });
    expect(results).toEqual([null, null, null]);
    expect(await desktopWindow.readDialogOptions()).toBeNull();
  });

  await test.step('strips directories from the suggested file name', async () => {
    const documents = await app.evaluate(({ app: electron }) => electron.getPath('documents'));
    await desktopWindow.page.evaluate(() => window.fencepost?.chooseTarget('../../../etc/passwd.fence'));
    expect(await desktopWindow.readDialogOptions()).toMatchObject({
      defaultPath: path.join(documents, 'passwd.fence'),
    });
  });

  await test.step('returns no path for a File constructed by the page', async () => {
    const paths = await desktopWindow.page.evaluate(() => [
      window.fencepost?.pathOf(new File(['x'], '/etc/passwd')),
      window.fencepost?.pathOf(new File(['x'], 'passwd')),
    ]);
    expect(paths).toEqual(['', '']);
  });
});

test('the page cannot send packets through WebRTC', { tag: '@long' }, async ({ desktop }) => {
  const { page } = await desktop.start();
  const udp = dgram.createSocket('udp4').bind(0, '127.0.0.1');
  const tcp = net.createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await Promise.all([once(udp, 'listening'), once(tcp, 'listening')]);
  const urls = [
    `turn:127.0.0.1:${udp.address().port}`,
    `turn:127.0.0.1:${(tcp.address() as net.AddressInfo).port}?transport=tcp`,
  ];
  const gathered = page.evaluate(async (urls) => {
    const connection = new RTCPeerConnection({ iceServers: [{ urls, username: 'a', credential: 'b' }] });
    connection.createDataChannel('data');
    await connection.setLocalDescription();
    while (connection.iceGatheringState !== 'complete')
      await new Promise((resolve) => setTimeout(resolve, 10));
    return 'nothing sent';
  }, urls);
  const received = [once(udp, 'message').then(() => 'UDP'), once(tcp, 'connection').then(() => 'TCP')];
  const outcome = await Promise.race([gathered, ...received]);
  udp.close();
  tcp.close();
  expect(outcome).toBe('nothing sent');
});

test('the broker listens on loopback only, and the desktop window needs no port of its own', {
  tag: '@long',
}, async ({ desktop }) => {
  requireFeature(test, 'procfs');
  const { app } = await desktop.start();
  const listening = await app.evaluate(async () => {
    const fs = requireInMain('node:fs');
    const inodes = fs.readdirSync('/proc/self/fd').flatMap((fd) => {
      try {
        return /^socket:\[(\d+)\]$/.exec(fs.readlinkSync(`/proc/self/fd/${fd}`))?.[1] ?? [];
      } catch {
        return [];
      }
    });
    const rows = ['/proc/net/tcp', '/proc/net/tcp6']
      .filter(fs.existsSync)
      .flatMap((table) => fs.readFileSync(table, 'utf8').trim().split('\n').slice(1));
    return rows
      .map((row) => row.trim().split(/\s+/))
      .filter((row) => row[3] === '0A' && inodes.includes(row[9] ?? ''))
      .map((row) => row[1]?.split(':')[0]);
  });
  // Up to three sockets: the broker, plus the Node inspector and the DevTools port that Playwright uses.
  expect(new Set(listening)).toEqual(new Set(['0100007F']));
  expect(listening.length).toBeLessThanOrEqual(3);
});

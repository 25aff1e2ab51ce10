/**
 * Makes Electron 25 (Node 18, Chromium 114) behave like the Electron in package.json, as far as Fencepost uses it. The lowered build runs
 * this file first in the main process, the child processes, the preload script and the page.
 */

/** Adds the methods that `target` lacks. Like built-in ones, they are not enumerable. */
function fill(target, methods) {
  for (const [name, value] of Object.entries(methods))
    if (!(name in target)) Object.defineProperty(target, name, { value, writable: true, configurable: true });
}

/** The lowered form of `using` calls this. It collects resources with `u`, the block's error in `e`, and disposes with `d`. */
function usingCtx() {
  const resources = [];
  return {
    u(resource) {
      resources.push(resource);
      return resource;
    },
    d() {
      for (const resource of resources.reverse()) resource?.[Symbol.dispose]();
      if ('e' in this) throw this.e;
    },
  };
}

function fillLanguage() {
  fill(globalThis, { babelHelpers: { usingCtx } });
  fill(Symbol, { dispose: Symbol('Symbol.dispose') });
  fill(Map, {
    groupBy(items, getKey) {
      const groups = new Map();
      let index = 0;
      for (const item of items) {
        const key = getKey(item, index++);
        if (groups.has(key)) groups.get(key).push(item);
        else groups.set(key, [item]);
      }
      return groups;
    },
  });
  fill(Object, { groupBy: (items, getKey) => Object.fromEntries(Map.groupBy(items, getKey)) });
  for (const { prototype } of [Map, WeakMap])
    fill(prototype, {
      getOrInsert(key, value) {
        return this.getOrInsertComputed(key, () => value);
      },
      getOrInsertComputed(key, create) {
        if (!this.has(key)) prototype.set.call(this, key, create(key));
        return this.get(key);
      },
    });
  fill(Array, {
    async fromAsync(items) {
      const array = [];
      for await (const item of items) array.push(item);
      return array;
    },
  });
  fill(Uint8Array, { fromBase64: (base64) => Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0)) });
  fill(Uint8Array.prototype, {
    toBase64() {
      return btoa(Array.from(this, (byte) => String.fromCharCode(byte)).join(''));
    },
  });
  fill(Promise, {
    withResolvers() {
      const resolvers = {};
      resolvers.promise = new Promise((resolve, reject) => Object.assign(resolvers, { resolve, reject }));
      return resolvers;
    },
  });
  fill(RegExp, {
    escape: (text) =>
      text.replace(
        /^\w|[^\w\u0080-\uffff]/g,
        (unit) => `\\x${unit.charCodeAt(0).toString(16).padStart(2, '0')}`,
      ),
  });
  fill(Set.prototype, {
    union(other) {
      return new Set([...this, ...other.keys()]);
    },
    intersection(other) {
      const [smaller, larger] = this.size <= other.size ? [this, other] : [other, this];
      return new Set([...smaller.keys()].filter((item) => larger.has(item)));
    },
    difference(other) {
      return new Set([...this].filter((item) => !other.has(item)));
    },
    symmetricDifference(other) {
      return this.difference(other).union(new Set(other.keys()).difference(this));
    },
    isSubsetOf(other) {
      return this.difference(other).size === 0;
    },
    isSupersetOf(other) {
      return [...other.keys()].every((item) => this.has(item));
    },
    isDisjointFrom(other) {
      return this.intersection(other).size === 0;
    },
  });
  fill(AbortSignal, {
    any(signals) {
      const any = new AbortController();
      for (const signal of signals) {
        const abort = () => any.abort(signal.reason);
        if (signal.aborted) abort();
        else signal.addEventListener('abort', abort, { signal: any.signal });
      }
      return any.signal;
    },
  });
}

/** Runs in a worker thread, which lets the main thread wait for the asynchronous zstd addon. */
function serveZstd() {
  const { port, done, file } = require('node:worker_threads').workerData;
  const addon = require(file);
  port.on('message', async ({ name, bytes, level }) => {
    port.postMessage(await addon[name](Buffer.from(bytes), level).catch((error) => new Error(error.message)));
    Atomics.store(done, 0, 1);
    Atomics.notify(done, 0);
  });
}

function fillNode() {
  const { MessageChannel, Worker, receiveMessageOnPort } = require('node:worker_threads');
  const { promises } = require('node:fs');
  const path = require('node:path');
  const zlib = require('node:zlib');

  const { readdir } = promises;
  promises.readdir = async (folder, options) => {
    if (!options?.recursive) return readdir(folder, options);
    const names = [];
    for (const entry of await readdir(folder, { withFileTypes: true })) {
      const below = entry.isDirectory() ? await promises.readdir(path.join(folder, entry.name), options) : [];
      names.push(entry.name, ...below.map((name) => path.join(entry.name, name)));
    }
    return names;
  };

  const loadAddon = () => require('@mongodb-js/zstd/bindings.js');
  let worker;
  function startWorker() {
    const { port1, port2: port } = new MessageChannel();
    const done = new Int32Array(new SharedArrayBuffer(4));
    loadAddon();
    // A worker cannot read an asar archive.
    const file = Object.keys(require.cache)
      .find((each) => /zstd.*\.node$/.test(each))
      .replace('.asar', '.asar.unpacked');
    const options = { eval: true, workerData: { port, done, file }, transferList: [port] };
    new Worker(`(${serveZstd})()`, options).unref();
    return { port: port1, done };
  }
  function callSync(name, bytes, level) {
    worker ??= startWorker();
    Atomics.store(worker.done, 0, 0);
    worker.port.postMessage({ name, bytes: new Uint8Array(bytes), level });
    Atomics.wait(worker.done, 0, 0);
    const { message } = receiveMessageOnPort(worker.port);
    if (message instanceof Error) throw message;
    return Buffer.from(message);
  }
  // The addon ignores `maxOutputLength`. Fencepost checks the size again afterwards.
  fill(zlib, {
    zstdCompressSync: (bytes, { params }) => callSync('compress', bytes, Object.values(params)[0]),
    zstdDecompressSync: (bytes) => callSync('decompress', bytes),
    zstdDecompress: (bytes, _options, done) =>
      loadAddon()
        .decompress(bytes)
        .then((output) => done(null, output), done),
  });
}

function fillMainProcess() {
  const { app, safeStorage } = require('electron');
  app.commandLine.appendSwitch?.('enable-blink-features', 'LayoutNGSubgrid');
  fill(safeStorage, {
    isAsyncEncryptionAvailable: async () => safeStorage.isEncryptionAvailable(),
    encryptStringAsync: async (text) => safeStorage.encryptString(text),
    decryptStringAsync: async (bytes) => ({ result: safeStorage.decryptString(bytes) }),
  });
  // A second instance's data is lost if it has spaces or non-Latin text (electron/electron#49801).
  const requestLock = app.requestSingleInstanceLock.bind(app);
  app.requestSingleInstanceLock = (data) => requestLock({ json: encodeURIComponent(JSON.stringify(data)) });
  app.on('second-instance', (_event, _argv, _directory, data) =>
    Object.assign(data, JSON.parse(decodeURIComponent(data.json))),
  );
  // Playwright reaches Electron's API through this function.
  fill(process, { getBuiltinModule: require });
  // Since Electron 28, an unpackaged application is imported by an ES module (electron/electron#40501).
  setImmediate(() => delete process.mainModule);
  // Since Electron 35, the event has the message, and the other arguments are deprecated.
  app.on('web-contents-created', (_event, contents) => {
    const emit = contents.emit.bind(contents);
    contents.emit = (name, ...args) =>
      name === 'console-message' ? emit(name, { message: args[2], ...args[0] }) : emit(name, ...args);
  });
}

function fillPreload() {
  require('electron').webUtils ??= { getPathForFile: (file) => file.path };
}

function fillPage() {
  // The renderer crashes if a port still has a close listener while the page is destroyed, as on a reload.
  const { addEventListener: listen } = EventTarget.prototype;
  MessagePort.prototype.addEventListener = function (type, listener, options) {
    if (type === 'close') window.addEventListener('pagehide', () => this.removeEventListener(type, listener));
    listen.call(this, type, listener, options);
  };
}

fillLanguage();
if (typeof window === 'undefined') {
  fillNode();
  if (process.type === 'browser') fillMainProcess();
} else if (typeof require === 'function') fillPreload();
else fillPage();

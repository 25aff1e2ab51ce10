/**
 * Makes Electron 25 (Node 18, Chromium 114) behave like the Electron in package.json, as far as Fencepost uses it. The lowered build runs
 * this file first in the main process, the child processes, the preload script and the page.
 */

/** Adds the methods that `target` lacks. Like built-in ones, they are not enumerable. */
function fill(target, methods) {
  for (const [name, value] of Object.entries(methods))
    if (!(name in target)) Object.defineProperty(target, name, { value, writable: true, configurable: true });
}

function fillLanguage() {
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

function fillMainProcess() {
  const { app } = require('electron');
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

fillLanguage();
if (globalThis.process?.type === 'browser') fillMainProcess();
else if (typeof window === 'object' && typeof require === 'function') fillPreload();

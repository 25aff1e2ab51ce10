/**
 * Loads the chunks of the bundled CLI through a V8 code cache.
 *
 * Node's own compile cache is created before a module runs, so it lacks the functions that V8 compiles on their first
 * call. This one is created after the code has run and includes them. It also works on Node 20. Later runs extend the
 * cache, because a broker that creates its directory calls other functions than one that loads it.
 */
import { isAscii } from 'node:buffer';
import { readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Script } from 'node:vm';

/** A cache file is replaced only if it grows by this factor, because equivalent caches differ slightly in size. */
const GROWTH_FACTOR_MIN = 1.01;

interface LoadedScript {
  readonly script: Script;
  readonly cacheFile: string;
  /** The size of the cache file, or 0 if it is missing or V8 rejected it. */
  cachedBytes: number;
}

/** Loads CommonJS files from one directory and caches their bytecode next to them. */
export class CodeCache {
  readonly #directory: string;
  readonly #key: string;
  readonly #requireExternal: (specifier: string) => unknown;
  readonly #modules = new Map<string, { exports: unknown }>();
  readonly #scripts: LoadedScript[] = [];

  /**
   * @param key Part of the cache file names. Runs that call different functions should use different keys.
   * @param requireExternal Loads built-in modules and packages.
   */
  constructor(directory: string, key: string, requireExternal: (specifier: string) => unknown) {
    this.#directory = directory;
    this.#key = key;
    this.#requireExternal = requireExternal;
  }

  /** Returns a module's exports, like `require`. Specifiers that do not start with `./` are left to Node. */
  readonly require = (specifier: string): unknown => {
    if (!specifier.startsWith('./')) return this.#requireExternal(specifier);
    let module = this.#modules.get(specifier);
    if (module === undefined) {
      module = { exports: {} };
      this.#modules.set(specifier, module);
      const file = path.join(this.#directory, specifier);
      this.#compile(file).runInThisContext()(module.exports, this.require, module, file, this.#directory);
    }
    return module.exports;
  };

  /** Writes the cache files that are missing or invalid. */
  saveMissing(): void {
    for (const loaded of this.#scripts) if (loaded.cachedBytes === 0) saveIfGrown(loaded);
  }

  /** Also extends the valid cache files. This serialises every script, which takes about 10 ms for a broker. */
  saveAll(): void {
    for (const loaded of this.#scripts) saveIfGrown(loaded);
  }

  #compile(file: string): Script {
    // V8 compares only the length of the source, so the modification time identifies its version.
    const version = Math.trunc(statSync(file).mtimeMs);
    const cacheFile = `${file}.${this.#key}-${version}-${process.versions.v8}-${process.arch}.cache`;
    const cachedData = readIfPossible(cacheFile);
    const script = new Script(readWrappedSource(file), { filename: file, ...(cachedData && { cachedData }) });
    const cachedBytes = script.cachedDataRejected ? 0 : (cachedData?.length ?? 0);
    this.#scripts.push({ script, cacheFile, cachedBytes });
    return script;
  }
}

/** Returns a file's source as a function expression with the CommonJS parameters. */
function readWrappedSource(file: string): string {
  const bytes = readFileSync(file);
  // The build escapes other characters, and Latin-1 decodes several times faster.
  const source = bytes.toString(isAscii(bytes) ? 'latin1' : 'utf8');
  return `(function (exports, require, module, __filename, __dirname) {${source}\n})`;
}

function saveIfGrown(loaded: LoadedScript): void {
  const data = loaded.script.createCachedData();
  if (data.length < loaded.cachedBytes * GROWTH_FACTOR_MIN) return;
  loaded.cachedBytes = data.length;
  // V8 does not verify a checksum, so a partly written file must never have the final name.
  const temporaryFile = `${loaded.cacheFile}.${process.pid}`;
  try {
    writeFileSync(temporaryFile, data, { flush: true });
    renameSync(temporaryFile, loaded.cacheFile);
  } catch {
    // A read-only installation runs without a cache. The next build removes a leftover temporary file.
  }
}

function readIfPossible(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch {
    return undefined;
  }
}

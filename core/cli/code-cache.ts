/**
 * Loads the chunks of the bundled CLI through a V8 code cache.
 *
 * Node's own compile cache is created before a module runs, so it lacks the functions that V8 compiles on their first
 * call. This one is created after the code has run and includes them. It also works on Node 20. The second run extends
 * the cache, because the first usually creates its data and later runs load it.
 */
import { readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Script } from 'node:vm';
import { removeFile } from '#core/platform/node/remove.ts';

/** Loads CommonJS files from one directory and caches their bytecode next to them. */
export class CodeCache {
  readonly #directory: string;
  readonly #key: string;
  readonly #requireExternal: (specifier: string) => unknown;
  readonly #modules = new Map<string, { exports: unknown }>();
  /** The scripts whose cache is missing or incomplete, by the file to write. */
  readonly #misses = new Map<string, Script>();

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

  /** Writes the missing cache files. It ignores I/O errors, so a read-only installation runs without a cache. */
  save(): void {
    for (const [cacheFile, script] of this.#misses) {
      this.#misses.delete(cacheFile);
      // V8 does not verify a checksum, so a partly written file must never have the final name.
      const temporaryFile = `${cacheFile}.${process.pid}`;
      try {
        writeFileSync(temporaryFile, script.createCachedData(), { flush: true });
        renameSync(temporaryFile, cacheFile);
        removeFile(toFirstRunFile(cacheFile));
      } catch {
        // The next build removes a leftover temporary file.
        return;
      }
    }
  }

  #compile(file: string): Script {
    // V8 compares only the length of the source, so the modification time identifies its version.
    const version = Math.trunc(statSync(file).mtimeMs);
    const cacheFile = `${file}.${this.#key}-${version}-${process.versions.v8}-${process.arch}.cache`;
    const completeData = readIfPossible(cacheFile);
    const cachedData = completeData ?? readIfPossible(toFirstRunFile(cacheFile));
    const source = `(function (exports, require, module, __filename, __dirname) {${readFileSync(file)}\n})`;
    const script = new Script(source, { filename: file, ...(cachedData && { cachedData }) });
    if (cachedData === undefined) this.#misses.set(toFirstRunFile(cacheFile), script);
    else if (completeData === undefined || script.cachedDataRejected) this.#misses.set(cacheFile, script);
    return script;
  }
}

function toFirstRunFile(cacheFile: string): string {
  return cacheFile.replace(/\.cache$/, '.first.cache');
}

function readIfPossible(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch {
    return undefined;
  }
}

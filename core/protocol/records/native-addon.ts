import { createRequire } from 'node:module';

/** A native addon that is loaded when one of these members is first used. */
export interface NativeAddon<Exports> {
  readonly isAvailable: boolean;
  /**
   * Returns the addon's exports.
   *
   * @throws {Error} If the addon failed to load. This is not a `DecodeError`: the data being processed may well be valid.
   */
  get(): Exports;
}

/** Loads a native addon on first use. A failure is deferred to `get`, so it affects only the operations that need the addon. */
export function loadNativeAddon<Exports>(specifier: string): NativeAddon<Exports> {
  let addon: NativeAddon<Exports> | undefined;
  const load = (): NativeAddon<Exports> => (addon ??= tryRequire(specifier));
  return {
    get isAvailable() {
      return load().isAvailable;
    },
    get: () => load().get(),
  };
}

function tryRequire<Exports>(specifier: string): NativeAddon<Exports> {
  try {
    // A failed static import would stop start-up, and `import()` is asynchronous.
    const addon = createRequire(import.meta.url)(specifier) as Exports;
    return { isAvailable: true, get: () => addon };
  } catch (cause) {
    const remedy = 'Reinstall Fencepost or, on Windows, install the Microsoft Visual C++ Redistributable.';
    return {
      isAvailable: false,
      get: () => {
        throw new Error(`The native addon ${specifier} failed to load. ${remedy}`, { cause });
      },
    };
  }
}

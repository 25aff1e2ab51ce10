import { syncBuiltinESMExports } from 'node:module';
import { type Mock, onTestFinished, vi } from 'vitest';

/**
 * Replaces a function of a built-in module, including its named export, until the current test ends.
 * `vi.mock` cannot be used because test files share their module cache.
 */
export function stubBuiltin<Module extends object>(module: Module, name: keyof Module): Mock {
  const install = (value: unknown): void => {
    Reflect.set(module, name, value);
    syncBuiltinESMExports();
  };
  const original = module[name];
  const stub = vi.fn();
  install(stub);
  onTestFinished(() => install(original));
  return stub;
}

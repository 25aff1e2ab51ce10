import path from 'pathe';
import { LAYERS, RENDERER_SHARED_FILES, TYPE_ONLY_IMPORTS } from '../../../build/layers.mjs';
import type { TextRule } from './text-rules.ts';

const IMPORT = /(?:from|import)\s+['"](\.[^'"]+|#core\/[^'"]+)['"]/g;
const TYPE_IMPORT = /import type \{[^}]*\} from '([^']+)'/g;

function findLayer(file: string): string | undefined {
  return Object.keys(LAYERS).find((folder) => file.startsWith(`${folder}/`));
}

function resolveImport(file: string, specifier: string): string {
  if (specifier.startsWith('#core/')) return `core/${specifier.slice('#core/'.length)}`;
  return path.normalize(path.join(path.dirname(file), specifier));
}

/**
 * Checks the layering rules on source text. Unlike dependency-cruiser, this catches type-only imports in Svelte
 * components.
 */
export const importsRespectLayers: TextRule = (file) => {
  const from = findLayer(file.path);
  if (from === undefined) return [];
  const allowed: readonly string[] = [from, ...(LAYERS[from as keyof typeof LAYERS] as readonly string[])];
  const text = file.text.replace(TYPE_IMPORT, (statement, specifier: string) => {
    const target = resolveImport(file.path, specifier);
    return TYPE_ONLY_IMPORTS[from]?.some((folder) => target.startsWith(`${folder}/`)) ? '' : statement;
  });
  return [...text.matchAll(IMPORT)].flatMap(([, specifier]) => {
    const target = resolveImport(file.path, specifier as string);
    if (from === 'renderer' && RENDERER_SHARED_FILES.test(target)) return [];
    const to = findLayer(target);
    return to === undefined || allowed.includes(to)
      ? []
      : [`${file.path}: ${from} may not import ${to} (${specifier})`];
  });
};

/** Requires the `#core/` alias for imports between layers of core, and relative paths within a layer. */
export const crossLayerImportsUseAlias: TextRule = (file) => {
  const from = findLayer(file.path);
  if (from === undefined || !from.startsWith('core/')) return [];
  return [...file.text.matchAll(IMPORT)].flatMap(([, specifier]) => {
    const to = findLayer(resolveImport(file.path, specifier as string));
    // Files outside any layer, such as package.json, are exempt.
    if (to === undefined) return [];
    const crosses = to !== from;
    const usesAlias = (specifier as string).startsWith('#core/');
    return crosses === usesAlias
      ? []
      : [`${file.path}: write ${crosses ? '#core/…' : 'a relative path'} for ${specifier}`];
  });
};

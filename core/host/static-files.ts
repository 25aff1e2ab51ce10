/** Serves the built renderer. Only files inside its directory and with a known extension are served. */
import { readFileSync, statSync } from 'node:fs';
import { extname, join, normalize, sep } from 'node:path';

const CONTENT_TYPES: { readonly [extension: string]: string } = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.woff2': 'font/woff2',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.json': 'application/json; charset=utf-8',
};

export interface StaticFile {
  readonly bytes: Buffer;
  readonly headers: { readonly [name: string]: string };
}

/**
 * Returns the contents and response headers for a URL path, or undefined if there is no such file.
 *
 * @param connectTo The origin to allow in the Content Security Policy's `connect-src`. Undefined allows none.
 */
export function readStaticFile(
  directory: string,
  pathname: string,
  connectTo: string | undefined,
): StaticFile | undefined {
  const relative = pathname === '/' ? 'index.html' : toSafePath(pathname);
  const type = relative === undefined ? undefined : CONTENT_TYPES[extname(relative)];
  if (relative === undefined || type === undefined) return undefined;
  const bytes = readIfFile(join(directory, relative));
  if (bytes === undefined) return undefined;
  return {
    bytes,
    headers: {
      'content-type': type,
      'cache-control': 'no-store',
      'content-security-policy': buildSecurityPolicy(connectTo),
      'x-content-type-options': 'nosniff',
      'referrer-policy': 'no-referrer',
      'cross-origin-opener-policy': 'same-origin',
      'cross-origin-resource-policy': 'same-origin',
    },
  };
}

/** Reads a regular file. Any error, such as ENOENT, ENOTDIR or ENAMETOOLONG, is treated as "not found". */
function readIfFile(path: string): Buffer | undefined {
  try {
    return statSync(path).isFile() ? readFileSync(path) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Builds a same-origin Content Security Policy. The hash allows one style attribute, bits-ui's `display: contents;`.
 */
function buildSecurityPolicy(connectTo: string | undefined): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "style-src-attr 'unsafe-hashes' 'sha256-iaOezIDcQIoxCULa6FBKKuLUu09R7kG+Mlu+JVfU3Rw='",
    "img-src 'self'",
    "font-src 'self'",
    `connect-src ${connectTo ?? "'none'"}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');
}

/** Converts a URL path to a relative file path. Returns undefined if it is malformed or escapes the directory. */
function toSafePath(pathname: string): string | undefined {
  let decoded: string;
  try {
    decoded = decodeURIComponent(pathname);
  } catch {
    return undefined;
  }
  // Windows would open `index.html/` as a file.
  if (decoded.includes('\0') || /[\\/]$/.test(decoded)) return undefined;
  const path = normalize(decoded).replace(/^[\\/]+/, '');
  return path === '..' || path.startsWith(`..${sep}`) ? undefined : path;
}

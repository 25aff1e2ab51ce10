/** The allow-list and security headers for the built renderer, shared by the HTTP server and Electron's protocol handler. */
import { extname } from 'node:path';

/** Rejects percent-escapes, backslashes and leading dots, so that a path cannot leave the directory. */
const ASSET_PATH = /^(\/[\w-][\w.-]*)+$/;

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

/**
 * Returns the response headers for a URL path, or undefined if the path must not be served.
 *
 * @param connectTo The origin to allow in the Content Security Policy's `connect-src`. Undefined allows none.
 */
export function getAssetHeaders(
  pathname: string,
  connectTo?: string,
): { [name: string]: string } | undefined {
  const type = CONTENT_TYPES[extname(pathname)];
  if (type === undefined || !ASSET_PATH.test(pathname)) return undefined;
  return {
    'content-type': type,
    'cache-control': 'no-store',
    'content-security-policy': buildSecurityPolicy(connectTo),
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
    'cross-origin-opener-policy': 'same-origin',
    'cross-origin-resource-policy': 'same-origin',
  };
}

/**
 * Builds a same-origin Content Security Policy. The hash allows one style attribute, bits-ui's `display: contents;`.
 * Data images are the diagrams that the page converts to PNG.
 */
function buildSecurityPolicy(connectTo: string | undefined): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "style-src-attr 'unsafe-hashes' 'sha256-iaOezIDcQIoxCULa6FBKKuLUu09R7kG+Mlu+JVfU3Rw='",
    "img-src 'self' data:",
    "font-src 'self'",
    `connect-src ${connectTo ?? "'none'"}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');
}

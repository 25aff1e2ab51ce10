import { IntlMessageFormat } from 'intl-messageformat';
import { selectParticle } from './particle.ts';

type MessageParams = { readonly [name: string]: string | number };

/** `isStrict` makes a missing parameter an error, because it would silently select the branch `other`. The tests set it. */
export const messageOptions = { isStrict: false };

const compiledMessages = new Map<string, IntlMessageFormat>();

/**
 * Formats an offset, ID or timestamp without separators. Values beyond 2^53 have lost precision and are prefixed with
 * `≈`.
 */
export function formatId(value: number): string {
  return Number.isSafeInteger(value) || !Number.isInteger(value) ? String(value) : `≈${BigInt(value)}`;
}

/** Parses and caches a message. `{name:이/가}` is not valid ICU, so it becomes the argument `{name__이__가}`. */
function compile(message: string): IntlMessageFormat {
  let format = compiledMessages.get(message);
  if (format === undefined) {
    const icu = message.replaceAll("'", "''").replaceAll(/\{(\w+):(\p{L}+)\/(\p{L}+)\}/gu, '{$1__$2__$3}');
    // One locale serves both languages: Korean groups digits in the same way and has no plural forms.
    format = new IntlMessageFormat(icu, 'en-US', undefined, { ignoreTag: true });
    compiledMessages.set(message, format);
  }
  return format;
}

function resolveArgument(message: string, params: MessageParams, argument: string): unknown {
  const [name = '', ...particles] = argument.split('__');
  if (messageOptions.isStrict && params[name] === undefined)
    throw new TypeError(`The parameter ${name} is missing for: ${message}`);
  const value = params[name] ?? `{${name}}`;
  const text = typeof value === 'number' ? formatId(value) : value;
  if (particles.length > 0) return text + selectParticle(text, particles.join('/'));
  // An approximate number is displayed with its prefix but must stay numeric for `number` and `plural`.
  return text === String(value) ? value : { valueOf: () => value, toString: () => text };
}

/**
 * Formats an ICU message. Use `{count, number}` for counts and plain `{offset}` for offsets and IDs.
 *
 * Unlike in standard ICU, apostrophes are literal, `{name:이/가}` appends the matching Korean particle, and a missing
 * parameter is displayed as `{name}` so that it cannot break the screen.
 *
 * @throws {SyntaxError} If the message is malformed.
 */
export function formatMessage(message: string, params: MessageParams = {}): string {
  // Most messages are plain labels, and a new screen shows hundreds.
  if (!message.includes('{')) return message;
  const values = new Proxy(
    {},
    { has: () => true, get: (_, name) => resolveArgument(message, params, String(name)) },
  );
  return compile(message)
    .formatToParts(values)
    .map((part) => String(part.value))
    .join('');
}

/**
 * Parses configuration values with Java's trimming, number syntax and error messages.
 * @see Kafka's `ConfigDef.parseType`
 */

import { ConfigException } from './config-exception.ts';
import type { ConfigKey, ConfigType, ConfigValueTypes } from './config-key.ts';

const INTEGER_RANGE: { readonly [T in 'int' | 'short' | 'long']: readonly [bigint, bigint] } = {
  int: [-(2n ** 31n), 2n ** 31n - 1n],
  short: [-(2n ** 15n), 2n ** 15n - 1n],
  long: [-(2n ** 63n), 2n ** 63n - 1n],
};
const LONG_MAX = INTEGER_RANGE.long[1];
const DOUBLE = /^[+-]?(?:NaN|Infinity|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?[fFdD]?)$/;
/** A hexadecimal floating-point literal. The binary exponent is required. */
const HEX_DOUBLE = /^([+-]?)0[xX]([0-9a-fA-F]*)\.?([0-9a-fA-F]*)[pP]([+-]?\d+)[fFdD]?$/;

/** Trims like Java's `String.trim()`, which removes only characters up to U+0020. */
function javaTrim(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && text.charCodeAt(start) <= 32) start++;
  while (end > start && text.charCodeAt(end - 1) <= 32) end--;
  return text.slice(start, end);
}

/**
 * Parses a string as the setting's type, without running its validators.
 * @throws {ConfigException} With Java's message, if the string does not match the type.
 */
export function parseType(
  key: string,
  definition: Pick<ConfigKey, 'type'>,
  text: string,
): ConfigValueTypes[ConfigType] {
  const trimmed = javaTrim(text);
  switch (definition.type) {
    case 'boolean':
      if (/^true$/i.test(trimmed)) return true;
      if (/^false$/i.test(trimmed)) return false;
      throw ConfigException.invalidValue(key, text, 'Expected value to be either true or false');
    case 'int':
    case 'short':
    case 'long':
      return parseInteger(key, definition.type, text, trimmed);
    case 'double':
      return DOUBLE.test(trimmed)
        ? Number(trimmed.replace(/[fFdD]$/, ''))
        : parseHexDouble(key, text, trimmed);
    case 'list':
      return trimmed === '' ? [] : trimmed.split(/[ \t\n\v\f\r]*,[ \t\n\v\f\r]*/);
    case 'string':
    case 'class':
    case 'password':
      return trimmed;
  }
}

function parseInteger(key: string, type: 'int' | 'short' | 'long', text: string, trimmed: string): number {
  const ascii = toAsciiInteger(trimmed);
  if (ascii === undefined) throw createNotANumberError(key, text, type);
  // Short numbers cannot overflow. Longer ones need BigInt for an exact range check.
  if (ascii.length < 5 || (ascii.length < 10 && type !== 'short')) return Number(ascii);
  const value = BigInt(ascii);
  const [min, max] = INTEGER_RANGE[type];
  if (value < min || value > max) throw createNotANumberError(key, text, type);
  return value === LONG_MAX ? Number.POSITIVE_INFINITY : Number(value);
}

/**
 * Normalises an integer to ASCII digits without a plus sign, or returns `undefined` if it is not an integer. Java
 * accepts any decimal digit in the Basic Multilingual Plane.
 * @see Java's `Integer.parseInt`, `Character.digit`
 */
function toAsciiInteger(trimmed: string): string | undefined {
  if (/^[+-]?\d+$/.test(trimmed)) return trimmed.replace('+', '');
  if (!/^[+-]?(?:(?![\u{10000}-\u{10ffff}])\p{Nd})+$/u.test(trimmed)) return undefined;
  return trimmed.replace('+', '').replace(/\p{Nd}/gu, (digit) => String(getDigitValue(digit)));
}

/** Returns a Unicode digit's value. Each script's digits are contiguous, starting at zero. */
function getDigitValue(digit: string): number {
  let zero = digit.charCodeAt(0);
  while (/\p{Nd}/u.test(String.fromCharCode(zero - 1))) zero--;
  return (digit.charCodeAt(0) - zero) % 10;
}

/** Formats an integer string as Java prints it after parsing, without floating-point rounding. */
export function formatExactInteger(text: string): string {
  return String(BigInt(toAsciiInteger(javaTrim(text)) ?? text));
}

function parseHexDouble(key: string, text: string, trimmed: string): number {
  const [, sign, integerPart = '', fraction = '', power] = HEX_DOUBLE.exec(trimmed) ?? [];
  if (integerPart + fraction === '') throw createNotANumberError(key, text, 'double');
  const magnitude = Number(`0x${integerPart}${fraction}`) * 2 ** (Number(power) - 4 * fraction.length);
  return sign === '-' ? -magnitude : magnitude;
}

function createNotANumberError(key: string, text: string, type: ConfigType): ConfigException {
  return ConfigException.invalidValue(key, text, `Not a number of type ${type.toUpperCase()}`);
}

/** Formats a parsed value as a Kafka config string. Null stays null. */
export function formatConfigValue(value: ConfigValueTypes[ConfigType] | null): string | null {
  if (value === null) return null;
  if (value === Number.POSITIVE_INFINITY) return String(LONG_MAX);
  return typeof value === 'object' ? value.join(',') : String(value);
}

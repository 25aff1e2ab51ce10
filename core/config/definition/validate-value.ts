import { ConfigException } from './config-exception.ts';
import type { ConfigKey, ConfigType, ConfigValueTypes } from './config-key.ts';
import { formatJavaDouble } from './java-double.ts';
import { formatExactInteger } from './parse-value.ts';

/** A parsed value and its source string, if any. The value is null if it was set to null or has no default. */
export interface ParsedConfigValue {
  readonly value: ConfigValueTypes[ConfigType] | null;
  readonly text?: string;
}

/**
 * Validates a parsed value against its definition.
 * @throws {ConfigException} With Java's message, if the value is invalid.
 * @see Kafka's `ConfigDef.Range`, `ValidString`, `CaseInsensitiveValidString`, `NonEmptyString`, `ValidList`
 */
export function validateValue(key: string, definition: ConfigKey, { value, text }: ParsedConfigValue): void {
  if (definition.min !== undefined || definition.max !== undefined)
    validateRange(key, definition, value as number | null, text);
  if (definition.list !== undefined) validateList(key, definition.list, value as readonly string[] | null);
  if (definition.oneOf !== undefined) {
    if (definition.type !== 'list') validateChoice(key, definition, value as string | null);
    else for (const item of (value ?? []) as readonly string[]) validateChoice(key, definition, item);
  }
  if (definition.isNonEmpty && value === '')
    throw ConfigException.invalidValue(key, '', 'String must be non-empty');
  definition.check?.(key, value);
}

function validateRange(
  key: string,
  { min, max, type, hasWholeLimits }: ConfigKey,
  value: number | null,
  text: string | undefined,
): void {
  const formatLimit = (limit: number) => (hasWholeLimits ? String(limit) : formatNumber(limit, type));
  if (value === null) throw ConfigException.invalidValue(key, null, 'Value must be non-null');
  const invalid = (rule: string, limit: number) =>
    ConfigException.invalidValue(
      key,
      text === undefined || type === 'double' ? formatNumber(value, type) : formatExactInteger(text),
      `Value must be ${rule} ${formatLimit(limit)}`,
    );
  if (min !== undefined && value < min) throw invalid('at least', min);
  if (max !== undefined && value > max) throw invalid('no more than', max);
}

/** Formats a number like Java's `String.valueOf`. */
function formatNumber(value: number, type: ConfigType): string {
  return type === 'double' ? formatJavaDouble(value) : String(value);
}

function validateChoice(key: string, { oneOf = [], isAnyCase }: ConfigKey, value: string | null): void {
  if (value !== null && oneOf.includes(isAnyCase ? value.toUpperCase() : value)) return;
  const rule = isAnyCase ? 'String must be one of (case insensitive)' : 'String must be one of';
  throw ConfigException.invalidValue(key, value, `${rule}: ${oneOf.join(', ')}`);
}

function validateList(
  key: string,
  rule: NonNullable<ConfigKey['list']>,
  value: readonly string[] | null,
): void {
  if (rule === 'non-null') {
    if (value === null) throw ConfigException.invalidValue(key, null, 'entry must be non null');
    return;
  }
  if (value === null) throw new ConfigException(`Configuration '${key}' values must not be null.`, key);
  if (rule === 'filled' && value.length === 0) {
    throw new ConfigException(
      `Configuration '${key}' must not be empty. Valid values include: any non-empty value`,
      key,
    );
  }
  if (value.includes('')) throw new ConfigException(`Configuration '${key}' values must not be empty.`, key);
}

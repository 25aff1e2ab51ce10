/** A validator for one specific setting. Throws `ConfigException` with Java's message. */
import { ConfigException } from './config-exception.ts';

type Validator = (key: string, value: unknown) => void;

/**
 * Accepts 1 to 9, or -1.
 * @see Kafka's `CompressionType.GZIP.levelValidator`
 */
export const checkGzipLevel: Validator = (key, value) => {
  if (value === null) throw ConfigException.invalidValue(key, null, 'Value must be non-null');
  const level = value as number;
  if (level > 9 || (level < 1 && level !== -1)) {
    throw ConfigException.invalidValue(key, level, 'Value must be between 1 and 9 or equal to -1');
  }
};

/** A non-negative ISO 8601 duration in the syntax of `java.time.Duration`. */
const DURATION =
  /^\+?P(?=.)(?:[+]?\d+D)?(?:T(?=.)(?:[+]?\d+H)?(?:[+]?\d+M)?(?:[+]?\d+(?:[.,]\d{0,9})?S)?)?$/i;

/**
 * Validates `auto.offset.reset`.
 * @see Kafka's `AutoOffsetResetStrategy.Validator`
 */
export const checkOffsetReset: Validator = (key, value) => {
  const text = String(value);
  const isDuration = text.startsWith('by_duration:') && DURATION.test(text.slice('by_duration:'.length));
  if (isDuration || ['earliest', 'latest', 'none'].includes(text)) return;
  throw createInvalidChoiceError(
    key,
    text,
    "The value must be either 'earliest', 'latest', 'none' or of the format 'by_duration:<PnDTnHnMn.nS.>'.",
  );
};

/**
 * Validates `share.acknowledgement.mode`.
 * @see Kafka's `ShareAcknowledgementMode.Validator`
 */
export const checkShareAcknowledgement: Validator = (key, value) => {
  if (['implicit', 'explicit'].includes(String(value))) return;
  throw createInvalidChoiceError(key, String(value), "The value must either be 'implicit' or 'explicit'.");
};

/**
 * Validates `share.acquire.mode`.
 * @see Kafka's `ShareAcquireMode.Validator`
 */
export const checkShareAcquire: Validator = (key, value) => {
  if (['batch_optimized', 'record_limit'].includes(String(value).toLowerCase())) return;
  throw createInvalidChoiceError(
    key,
    String(value),
    "The value must either be 'batch_optimized' or 'record_limit'.",
  );
};

function createInvalidChoiceError(key: string, text: string, rule: string): ConfigException {
  return ConfigException.invalidValue(
    key,
    text,
    `Invalid value \`${text}\` for configuration ${key}. ${rule}`,
  );
}

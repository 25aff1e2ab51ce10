import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { classifyKey } from '#core/config/analysis/unknown-key.ts';
import { CLIENT_PROFILES, RELEASE_BY_PROFILE } from '#core/config/client/client-profile.ts';
import { ADMIN_TABLES, CONSUMER_TABLES, PRODUCER_TABLES } from '#core/config/client/profile-tables.ts';
import type { ConfigTable } from '#core/config/definition/config-def.ts';
import type { ConfigKey } from '#core/config/definition/config-key.ts';

const TABLES = {
  ProducerConfig: PRODUCER_TABLES,
  ConsumerConfig: CONSUMER_TABLES,
  AdminClientConfig: ADMIN_TABLES,
} as const;

/** Formats a validator as its Java counterpart's `toString()` does. */
function formatValidator(row: ConfigKey): string {
  const number = (value: number): string =>
    row.type === 'double' && Number.isInteger(value) ? `${value}.0` : String(value);
  if (row.list === 'non-null') return 'non-null string';
  if (row.min !== undefined) {
    return row.max === undefined ? `[${number(row.min)},...]` : `[${number(row.min)},...,${number(row.max)}]`;
  }
  if (row.oneOf !== undefined)
    return `${row.isCaseInsensitive ? '(case insensitive) ' : ''}[${row.oneOf.join(', ')}]`;
  if (row.isNonEmpty) return 'non-empty string';
  return row.check === undefined ? '' : '<own>';
}

function formatJavaRow([, key, type, value = '', validator = '']: readonly string[]): string {
  // An upper bound of Integer.MAX_VALUE is redundant. Custom validators are covered by other tests.
  const limits = validator.replace(',2147483647]', ']');
  const own = /gzip\.level|^share\./.test(key ?? '') || validator.includes('by_duration');
  return [key, type, value.replaceAll('class ', ''), own ? '<own>' : limits].join(' | ');
}

function formatConfigKey([key, row]: readonly [string, ConfigKey]): string {
  const value = row.isRequired ? '<none>' : (row.default ?? '<null>');
  return [key, row.type.toUpperCase(), value, formatValidator(row)].join(' | ');
}

describe.each(CLIENT_PROFILES)('client config definitions for %s', (profile) => {
  const recorded = fs
    .readFileSync(`test/fixtures/producer-parity/tables-${RELEASE_BY_PROFILE[profile]}.tsv`, 'utf8')
    .split('\n')
    .map((line) => line.split('\t'));

  test.each(Object.entries(TABLES))("match Java's %s, in order", (name, tables) => {
    const table: ConfigTable = tables[profile];
    const ours = Object.entries(table).filter(([, row]) => !row.isAbsent);
    expect(ours.map(formatConfigKey)).toEqual(
      recorded.filter(([table_]) => table_ === name).map(formatJavaRow),
    );
  });
});

test.each([
  ['producer', 'ProducerConfig'],
  ['consumer', 'ConsumerConfig'],
] as const)('knows every %s setting of kafka-clients 4.4.0', (client, name) => {
  const owners = fs
    .readFileSync('test/fixtures/producer-parity/tables-4.4.0.tsv', 'utf8')
    .split('\n')
    .map((line) => line.split('\t'))
    .flatMap(([table, key = '']) => (table === name ? [classifyKey(key, '4.x', client)] : []));
  expect(new Set(owners)).toEqual(new Set(['here', 'later']));
});

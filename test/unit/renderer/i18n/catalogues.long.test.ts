import { describe, expect, it } from 'vitest';
import { formatMessage } from '#core/base/format-message.ts';
import { en, type MessageKey } from '../../../../renderer/i18n/en.ts';
import { errorsKo } from '../../../../renderer/i18n/errors/ko.ts';
import { ko } from '../../../../renderer/i18n/ko.ts';

const KEYS = Object.keys(en) as MessageKey[];

/** Returns the parameters that a message uses in any of its branches. A brace opens a parameter and a branch in turn. */
function listPlaceholders(message: string): readonly string[] {
  const names = new Set<string>();
  let depth = 0;
  for (const [token, name = ''] of message.matchAll(/\{(\w*)|\}/g)) {
    if (token === '}') depth--;
    else if (depth++ % 2 === 0) names.add(name.replace(/^(subject|Client)$/, 'client'));
  }
  return [...names].sort();
}

/** Kafka terms, units and program output that stay untranslated. */
const UNTRANSLATED_TERMS = new Set(
  (
    'fencepost pid PID epoch e seq exit LSO HW LEO ms s v initTransactions acks log txnindex ' +
    'transactional.id transaction.version transaction.timeout.ms enable.idempotence __transaction_state ' +
    'status aborted ACK B MB p50 p90 p99 CPU'
  ).split(' '),
);

/** Returns the Latin-script words of a message, excluding placeholders. */
function extractWords(message: string): readonly string[] {
  return message
    .replace(/\{[^{}]*\}/g, ' ')
    .split(/[\s,:;@/+%–-]+/)
    .map((word) => word.replace(/^\.+|\.+$/g, ''))
    .filter((word) => /[A-Za-z]/.test(word));
}

describe('the message catalogues', () => {
  it('translate every message into Korean, except for technical terms', () => {
    const same = KEYS.filter((key) => en[key] === ko[key]);
    const english = same.filter((key) => extractWords(en[key]).some((word) => !UNTRANSLATED_TERMS.has(word)));
    expect(english).toEqual([]);
  });

  it('have the same keys in both languages', () => {
    expect(Object.keys(ko).sort()).toEqual([...KEYS].sort());
  });

  it('use the same parameters in both languages', () => {
    const different = KEYS.filter(
      (key) => listPlaceholders(en[key]).join() !== listPlaceholders(ko[key]).join(),
    );
    expect(different).toEqual([]);
  });

  it('contain only valid ICU messages', () => {
    const params = new Proxy({}, { get: () => 2 });
    for (const [key, message = ''] of [en, ko, errorsKo].flatMap((messages) => Object.entries(messages))) {
      expect(() => formatMessage(message, params), key).not.toThrow();
      expect(formatMessage(message, params), key).not.toMatch(/[{}]/);
    }
  });

  it('have no exclamation marks', () => {
    expect(KEYS.filter((key) => en[key].includes('!') || ko[key].includes('!'))).toEqual([]);
  });
});

import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { toJavaExceptionChain } from '#core/config/analysis/analyze-config.ts';
import { CLIENT_PROFILES, RELEASE_BY_PROFILE } from '#core/config/client/client-profile.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import type { NullableRawConfig } from '#core/config/definition/raw-config.ts';
import { resolveConsumerConfig } from '#core/config/validation/resolve-consumer-config.ts';
import {
  resolveProducerClientId,
  resolveProducerConfig,
} from '#core/config/validation/resolve-producer-config.ts';

interface RecordedCase {
  readonly given: NullableRawConfig;
  readonly outcome: object;
}

/** Resolves a producer config and returns the result in the format of the Java recording. */
function evaluateProducerConfig(given: NullableRawConfig, profile: (typeof CLIENT_PROFILES)[number]): object {
  try {
    const { values } = resolveProducerConfig(given, { profile, classPath: 'kafka', callerProvides: [] });
    return {
      idempotence: String(values['enable.idempotence']),
      acks: values.acks,
      retries: String(values.retries),
      inFlight: String(values['max.in.flight.requests.per.connection']),
      clientId: resolveProducerClientId(given, values, 1).replace(/^producer-1$/, 'producer-#'),
      deliveryTimeoutMs: String(values['delivery.timeout.ms']),
    };
  } catch (error) {
    if (!(error instanceof ConfigException)) throw error;
    const { cause, root, ...refused } = toJavaExceptionChain(error, 'producer');
    return { refused, cause, ...(root === undefined ? {} : { root }) };
  }
}

function evaluateConsumerConfig(given: NullableRawConfig, profile: (typeof CLIENT_PROFILES)[number]): object {
  try {
    resolveConsumerConfig(given, { profile, classPath: 'kafka', callerProvides: [] });
    return { started: true };
  } catch (error) {
    if (!(error instanceof ConfigException)) throw error;
    const { cause, root, ...refused } = toJavaExceptionChain(error, 'consumer');
    return { refused, cause, ...(root === undefined ? {} : { root }) };
  }
}

/** Compares results. A root cause, such as ClassNotFoundException, is compared only if Fencepost reports one. */
function isSame(ours: object, java: object): boolean {
  const { root, ...rest } = java as { readonly root?: object };
  return JSON.stringify(ours) === JSON.stringify('root' in ours ? { ...rest, root } : rest);
}

describe.each(CLIENT_PROFILES)('consumer config validation for %s', (profile) => {
  test.each([
    ['', 'producer-parity/consumers'],
    [' of either group protocol', 'consumer-parity/protocols'],
  ])("matches Java's results and messages for 300 configurations%s", (_which, name) => {
    const path = `test/fixtures/${name}-${RELEASE_BY_PROFILE[profile]}.json`;
    const recorded = JSON.parse(fs.readFileSync(path, 'utf8')) as readonly RecordedCase[];
    expect(recorded).toHaveLength(300);
    const differing = recorded.flatMap(({ given, outcome }) => {
      const ours = evaluateConsumerConfig(given, profile);
      return isSame(ours, outcome) ? [] : [{ given, ours, java: outcome }];
    });
    expect(differing).toEqual([]);
  });
});

/** Excluded for 2.8.2, which attempts a login with these modules and fails for lack of a login service. */
const TRIED_BEFORE_3 = /(?:Jndi|Ldap)LoginModule/;

const JAAS_READERS = [
  { client: 'producers', file: 'jaas', outcome: evaluateProducerConfig },
  { client: 'consumers', file: 'consumer-jaas', outcome: evaluateConsumerConfig },
];
const JAAS_CASES = CLIENT_PROFILES.flatMap((profile) =>
  JAAS_READERS.map((reader) => ({ ...reader, profile })),
);

describe.each(JAAS_CASES)(
  'JAAS config validation for $client $profile',
  ({ file, profile, outcome: ours }) => {
    const path = `test/fixtures/producer-parity/${file}-${RELEASE_BY_PROFILE[profile]}.json`;
    const recorded = (JSON.parse(fs.readFileSync(path, 'utf8')) as readonly RecordedCase[]).filter(
      ({ given }) => profile !== '2.x' || !TRIED_BEFORE_3.test(String(given['sasl.jaas.config'])),
    );

    test("matches Java's results and messages", () => {
      expect(recorded.length).toBeGreaterThan(35);
      const differing = recorded.flatMap(({ given, outcome }) => {
        const our = ours(given, profile);
        return isSame(our, outcome) ? [] : [{ given, ours: our, java: outcome }];
      });
      expect(differing).toEqual([]);
    });
  },
);

describe.each(CLIENT_PROFILES)('producer config validation for %s', (profile) => {
  const path = `test/fixtures/producer-parity/settings-${RELEASE_BY_PROFILE[profile]}.json`;
  const recorded = JSON.parse(fs.readFileSync(path, 'utf8')) as readonly RecordedCase[];

  test("matches Java's results and messages for 300 configurations", () => {
    expect(recorded).toHaveLength(300);
    const differing = recorded.flatMap(({ given, outcome }) => {
      const ours = evaluateProducerConfig(given, profile);
      return isSame(ours, outcome) ? [] : [{ given, ours, java: outcome }];
    });
    expect(differing).toEqual([]);
  });
});

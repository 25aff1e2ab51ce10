import type { ClientProfile } from '../client/client-profile.ts';
import { ConfigException } from '../definition/config-exception.ts';
import { JaasTokenizer } from './jaas-tokenizer.ts';

const KEY = 'sasl.jaas.config';
const FLAGS = ['REQUIRED', 'REQUISITE', 'SUFFICIENT', 'OPTIONAL'];
/** Login modules that are disallowed by default because they can load remote classes. */
const DISALLOWED: { readonly [P in ClientProfile]: readonly string[] } = {
  '2.x': [],
  '3.x': ['com.sun.security.auth.module.JndiLoginModule', 'com.sun.security.auth.module.LdapLoginModule'],
  '4.x': ['com.sun.security.auth.module.JndiLoginModule', 'com.sun.security.auth.module.LdapLoginModule'],
};
const DISALLOWED_PROPERTY = 'org.apache.kafka.disallowed.login.modules';
const ALLOWED_PROPERTY = 'org.apache.kafka.allowed.login.modules';

/** Returns true if the security protocol uses SASL. */
export function usesSasl({
  'security.protocol': protocol,
}: {
  readonly 'security.protocol': string;
}): boolean {
  return protocol.toUpperCase().startsWith('SASL_');
}

/** Returns the login module name of a valid JAAS configuration. */
export function parseLoginModuleName(text: string): string {
  const tokens = new JaasTokenizer(text);
  tokens.next();
  return tokens.word ?? '';
}

/**
 * Validates `sasl.jaas.config`: one login module, a control flag, options and a semicolon. Java does this before login,
 * for every mechanism.
 * @throws {ConfigException} If the syntax is invalid or the module is disallowed.
 * @see Kafka's `JaasContext`, `JaasConfig`
 */
export function checkJaas(text: string, profile: ClientProfile): void {
  const modules = parseLoginModules(text, profile);
  if (modules.length > 1) {
    const message = `JAAS config property contains ${modules.length} login modules, should be 1 module`;
    throw createJaasError(message, profile);
  }
  const name = (modules[0] ?? '').trim();
  if (!DISALLOWED[profile].includes(name)) return;
  throw createJaasError(
    profile === '3.x'
      ? `${name} is not allowed. Update System property '${DISALLOWED_PROPERTY}' to allow ${name}`
      : `${name} is not allowed. The system property '${DISALLOWED_PROPERTY}' is deprecated. ` +
          `Use the ${ALLOWED_PROPERTY} to allow this module. e.g.,-D${ALLOWED_PROPERTY}=${name}`,
    profile,
  );
}

/** Returns each entry's login module name, or null if the entry does not start with a word. */
function parseLoginModules(text: string, profile: ClientProfile): readonly (string | null)[] {
  const tokens = new JaasTokenizer(text);
  const modules: (string | null)[] = [];
  while (tokens.next() !== 'end') {
    modules.push(tokens.word);
    readEntry(tokens, profile);
  }
  if (modules.length === 0) throw createJaasError('Login module not specified in JAAS config', profile);
  return modules;
}

/** Reads an entry's control flag and options, up to the semicolon. */
function readEntry(tokens: JaasTokenizer, profile: ClientProfile): void {
  if (tokens.next() === 'end')
    throw createJaasError('Login module control flag not specified in JAAS config', profile);
  const flag = tokens.word;
  if (flag === null)
    throw createJaasError('Login module control flag is not available in the JAAS config', profile);
  if (!FLAGS.includes(flag.toUpperCase()))
    throw createJaasError(`Invalid login module control flag '${flag}' in JAAS config`, profile);
  for (;;) {
    const kind = tokens.next();
    if (kind === ';') return;
    if (kind === 'end') throw createJaasError('JAAS config entry not terminated by semi-colon', profile);
    const key = tokens.word;
    const hasValue = tokens.next() === '=' && tokens.next() !== 'end' && tokens.word !== null;
    if (!hasValue) throw createJaasError(`Value not specified for key '${key}' in JAAS config`, profile);
  }
}

/** Creates a JAAS error. From 3.x, Java wraps it in an additional KafkaException. */
function createJaasError(message: string, profile: ClientProfile): ConfigException {
  const wrapper = profile === '2.x' ? {} : { through: 'Failed to create new NetworkClient' };
  const javaClass = 'java.lang.IllegalArgumentException';
  return new ConfigException(message, KEY, { javaClass, isWrapped: true, ...wrapper });
}

/**
 * Reproduces the errors that a Java client throws when it instantiates configured classes.
 * @see Kafka's `AbstractConfig.getConfiguredInstance`
 */
import type { ClientProfile } from '../client/client-profile.ts';
import { ConfigException } from '../definition/config-exception.ts';
import type { ClassRole } from './known-classes.ts';
import { getClassRole } from './known-classes.ts';

/**
 * The assumed classpath. `kafka` has only the known Kafka and JDK classes; `any` assumes that unknown classes exist.
 */
export type ClassPath = 'kafka' | 'any';

const ASSIGNOR = 'org.apache.kafka.clients.consumer.ConsumerPartitionAssignor';
/** The pre-2.4 assignor interface, which 2.x still accepts. */
const ASSIGNOR_BEFORE_3 = 'org.apache.kafka.clients.consumer.internals.PartitionAssignor';
const KAFKA_EXCEPTION = 'org.apache.kafka.common.KafkaException';

/** Returns a predicate that tests whether a class is on the classpath of a client profile. */
export function createClassPredicate(
  profile: ClientProfile,
  classPath: ClassPath,
): (name: string) => boolean {
  return (name) => classPath === 'any' || getClassRole(name, profile) !== undefined;
}

interface ClassRequirement {
  readonly key: string;
  /** The configured class name or names, or null if unset. */
  readonly names: string | readonly string[] | null;
  readonly role: ClassRole;
  readonly profile: ClientProfile;
  readonly classPath: ClassPath;
}

/**
 * Checks that each configured class can be instantiated as the required interface.
 * @throws {ConfigException} If a class is missing, has the wrong type or has no usable constructor.
 */
export function checkInstances({ key, names, role, profile, classPath }: ClassRequirement): void {
  const isSingle = typeof names === 'string';
  for (const name of isSingle ? [names] : (names ?? [])) {
    const actual = getClassRole(name, profile);
    if (actual === undefined) {
      if (classPath === 'any') continue;
      throw createInstantiationError(key, `Class ${name} cannot be found`);
    }
    if (actual === role) continue;
    // Java instantiates a single class before checking its type, but checks the types in a list first.
    if (isSingle) {
      checkConstructor(key, name, actual);
      throw createInstantiationError(key, `class ${name} is not an instance of ${role}`);
    }
    const kind = actual === 'interface' ? 'interface' : 'class';
    throw createInstantiationError(key, `${kind} ${name}`, 'java.lang.ClassCastException');
  }
}

function checkConstructor(key: string, name: string, role: ClassRole): void {
  if (role !== 'not-instantiable' && role !== 'interface') return;
  throw createInstantiationError(key, `Could not find a public no-argument constructor for ${name}`);
}

function createInstantiationError(
  key: string,
  message: string,
  javaClass = KAFKA_EXCEPTION,
): ConfigException {
  return new ConfigException(message, key, { javaClass, isWrapped: true });
}

/**
 * Checks the classes in `partition.assignment.strategy`, which the consumer loads with separate error messages.
 * @throws {ConfigException} If a class is missing, is not an assignor or is repeated.
 */
export function checkAssignors({
  names,
  profile,
  classPath,
}: Pick<ClassRequirement, 'profile' | 'classPath'> & {
  readonly names: readonly string[];
}): void {
  const key = 'partition.assignment.strategy';
  const seen = new Set<string>();
  for (const name of names) {
    const actual = getClassRole(name, profile);
    if (actual === undefined) {
      if (classPath === 'any') continue;
      throw createInstantiationError(key, `${name} ClassNotFoundException exception occurred`);
    }
    if (actual !== ASSIGNOR) {
      checkConstructor(key, name, actual);
      const expected = profile === '2.x' ? `${ASSIGNOR_BEFORE_3} or an instance of ${ASSIGNOR}` : ASSIGNOR;
      throw createInstantiationError(key, `class ${name} is not an instance of ${expected}`);
    }
    if (seen.has(name) && profile !== '2.x')
      throw createInstantiationError(key, `${formatDuplicateAssignor(name)}: ${name}, ${name}`);
    seen.add(name);
  }
}

/** Formats the duplicate assignor error, using the assignor's protocol name, such as `range`. */
function formatDuplicateAssignor(className: string): string {
  const simple = className.replace(/^.*\.(\w+)Assignor$/, '$1');
  const name = simple === 'CooperativeSticky' ? 'cooperative-sticky' : simple.toLowerCase();
  return `The assignor name: '${name}' is used in more than one assignor`;
}

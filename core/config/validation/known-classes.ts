/** The kafka-clients and JDK classes that configuration validation recognises. */
import type { ClientProfile } from '../client/client-profile.ts';

/**
 * The Kafka plugin interface that a class implements. Otherwise `none` for an ordinary class, `not-instantiable` for one
 * without a public no-argument constructor, or `interface` for an unrelated interface.
 */
export type ClassRole =
  | 'org.apache.kafka.common.serialization.Serializer'
  | 'org.apache.kafka.common.serialization.Deserializer'
  | 'org.apache.kafka.clients.producer.Partitioner'
  | 'org.apache.kafka.clients.producer.ProducerInterceptor'
  | 'org.apache.kafka.clients.consumer.ConsumerInterceptor'
  | 'org.apache.kafka.clients.consumer.ConsumerPartitionAssignor'
  | 'org.apache.kafka.common.metrics.MetricsReporter'
  | 'none'
  | 'not-instantiable'
  | 'interface';

interface KnownClass {
  readonly role: ClassRole;
  /** The client profiles that lack the class. */
  readonly not?: readonly ClientProfile[];
}

const SERIALIZATION = 'org.apache.kafka.common.serialization.';
/** Types that have a serializer and a deserializer in every profile. */
const SERDE_TYPES = [
  'ByteArray',
  'ByteBuffer',
  'Bytes',
  'Double',
  'Float',
  'Integer',
  'Long',
  'Short',
  'String',
];
const SERDE_TYPES_SINCE_3 = ['Boolean', 'List'];

function defineSerdeClasses(type: string, absentIn: readonly ClientProfile[]): [string, KnownClass][] {
  return (['Serializer', 'Deserializer'] as const).map((kind) => [
    `${SERIALIZATION}${type}${kind}`,
    { role: `${SERIALIZATION}${kind}` as ClassRole, not: absentIn },
  ]);
}

const PARTITIONER = 'org.apache.kafka.clients.producer.Partitioner';
const ASSIGNOR = 'org.apache.kafka.clients.consumer.ConsumerPartitionAssignor';
const OAUTH = 'org.apache.kafka.common.security.oauthbearer.';

const KNOWN_CLASSES: ReadonlyMap<string, KnownClass> = new Map<string, KnownClass>([
  ...[...SERDE_TYPES, 'UUID', 'Void'].flatMap((type) => defineSerdeClasses(type, [])),
  ...SERDE_TYPES_SINCE_3.flatMap((type) => defineSerdeClasses(type, ['2.x'])),
  ['org.apache.kafka.clients.producer.RoundRobinPartitioner', { role: PARTITIONER }],
  ['org.apache.kafka.clients.producer.UniformStickyPartitioner', { role: PARTITIONER, not: ['4.x'] }],
  ['org.apache.kafka.clients.producer.internals.DefaultPartitioner', { role: PARTITIONER, not: ['4.x'] }],
  ...['Range', 'RoundRobin', 'Sticky', 'CooperativeSticky'].map((name): [string, KnownClass] => [
    `org.apache.kafka.clients.consumer.${name}Assignor`,
    { role: ASSIGNOR },
  ]),
  [
    'org.apache.kafka.common.metrics.JmxReporter',
    { role: 'org.apache.kafka.common.metrics.MetricsReporter' },
  ],
  ...['DefaultJwtRetriever', 'DefaultJwtValidator'].map((name): [string, KnownClass] => [
    OAUTH + name,
    { role: 'none', not: ['2.x', '3.x'] },
  ]),
  ...defineJdkClasses('none', 'lang.Object lang.String lang.StringBuilder lang.Exception lang.Thread'),
  ...defineJdkClasses(
    'none',
    'util.ArrayList util.HashMap util.HashSet util.LinkedList util.Properties util.Date util.Random',
  ),
  ...defineJdkClasses(
    'not-instantiable',
    'lang.Boolean lang.Byte lang.Character lang.Double lang.Float lang.Integer lang.Long',
  ),
  ...defineJdkClasses(
    'not-instantiable',
    'lang.Short lang.Class lang.Math lang.System util.Arrays util.Collections util.UUID',
  ),
  ...defineJdkClasses(
    'interface',
    'lang.Runnable lang.Comparable lang.CharSequence util.List util.Map util.Set',
  ),
]);

/** Creates entries for common JDK classes. `names` is space-separated and omits the `java.` prefix. */
function defineJdkClasses(role: ClassRole, names: string): [string, KnownClass][] {
  return names.split(' ').map((name) => [`java.${name}`, { role }]);
}

/** Returns a class's role in a client profile, or `undefined` if the class is unknown there. */
export function getClassRole(name: string, profile: ClientProfile): ClassRole | undefined {
  const known = KNOWN_CLASSES.get(name);
  return known === undefined || known.not?.includes(profile) ? undefined : known.role;
}

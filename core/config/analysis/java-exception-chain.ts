/** The class and message of a Java exception. */
import type { ConfigException } from '../definition/config-exception.ts';

interface JavaExceptionInfo {
  /** Fully qualified class name. */
  readonly exception: string;
  readonly sentence: string;
}

export interface JavaExceptionChain extends JavaExceptionInfo {
  readonly cause: JavaExceptionInfo | null;
  /** The cause of `cause`, if any. */
  readonly root?: JavaExceptionInfo;
}

const KAFKA_EXCEPTION = 'org.apache.kafka.common.KafkaException';

/** Returns the exception chain that a Java client's constructor throws for a configuration error. */
export function toJavaExceptionChain(
  error: ConfigException,
  client: 'producer' | 'consumer',
): JavaExceptionChain {
  const thrown = { exception: error.javaClass, sentence: error.message };
  if (!error.isWrapped) return { ...thrown, cause: null };
  const outermost = {
    exception: KAFKA_EXCEPTION,
    sentence: `Failed to construct ${error.isWrapped === 'by-delegate' ? 'Kafka' : 'kafka'} ${client}`,
  };
  if (error.through === undefined) return { ...outermost, cause: thrown };
  return { ...outermost, cause: { exception: KAFKA_EXCEPTION, sentence: error.through }, root: thrown };
}

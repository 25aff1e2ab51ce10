import { errorName } from '#core/protocol/errors.ts';
import type { ResponseError } from '../client-observer.ts';

/** Fields that hold an error code, in any response. */
const CODE_FIELDS = ['errorCode', 'partitionErrorCode'] as const;

interface ErrorScope {
  readonly topic?: string;
  readonly partition?: number;
}

/**
 * Returns every error code except NONE in a decoded response, with its topic and partition.
 * @param resolveTopicName Resolves topic IDs in responses that have no topic names.
 */
export function collectResponseErrors(
  response: unknown,
  resolveTopicName: (topicId: string) => string | undefined,
): readonly ResponseError[] {
  const errors: ResponseError[] = [];
  collect(response, {}, resolveTopicName, errors);
  return errors;
}

function collect(
  value: unknown,
  scope: ErrorScope,
  resolveTopicName: (topicId: string) => string | undefined,
  errors: ResponseError[],
): void {
  if (Array.isArray(value)) {
    for (const item of value) collect(item, scope, resolveTopicName, errors);
    return;
  }
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return;
  const struct = value as { readonly [field: string]: unknown };
  const currentScope = narrowScope(struct, scope, resolveTopicName);
  for (const field of CODE_FIELDS) {
    const code = struct[field];
    if (typeof code === 'number' && code !== 0)
      errors.push({ error: errorName(code), code, ...currentScope });
  }
  for (const inner of Object.values(struct)) {
    if (typeof inner === 'object') collect(inner, currentScope, resolveTopicName, errors);
  }
}

function narrowScope(
  struct: { readonly [field: string]: unknown },
  outer: ErrorScope,
  resolveTopicName: (topicId: string) => string | undefined,
): ErrorScope {
  const { topicId } = struct;
  const topicName = struct['name'] ?? struct['topic'];
  const topic =
    typeof topicName === 'string' && topicName !== ''
      ? topicName
      : typeof topicId === 'string'
        ? resolveTopicName(topicId)
        : undefined;
  const partition = struct['partitionIndex'] ?? struct['index'] ?? struct['partition'];
  const scope: { topic?: string; partition?: number } = { ...outer };
  if (topic !== undefined) scope.topic = topic;
  if (typeof partition === 'number') scope.partition = partition;
  return scope;
}

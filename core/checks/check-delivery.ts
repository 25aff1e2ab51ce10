/** Compares an application's input with its committed output, where each output record names the input that it came from. */
import { partitionName } from '#core/base/topic-partition.ts';
import type { Anomaly, Guarantee, RecordLocation } from '#core/lab-api/views/verify-views.ts';

/** A unit of work, such as an input record or a call of `send`. */
export interface DeliveryInput {
  readonly id: string;
  /** The number of output records that it must cause, by topic. Other topics are not checked. */
  readonly expected: ReadonlyMap<string, number>;
  /** True if its transaction was aborted, so it must cause no output. */
  readonly isAborted?: boolean;
  /** Inputs that share this value must keep their order within an output partition. */
  readonly orderKey?: string | undefined;
}

/** A committed output record and the ID of its input. */
export type DeliveryOutput = RecordLocation & { readonly id: string };

/** An anomaly and the records that show it. */
export interface DeliveryFinding {
  readonly anomaly: Anomaly;
  /** The ID of the input, if it is known. */
  readonly id: string | null;
  readonly outputs: readonly RecordLocation[];
  /** True if more output could resolve it, so it counts only once the application has finished. */
  readonly isMissing: boolean;
}

/**
 * Returns the anomalies that a guarantee forbids.
 * @param inputs In their original order.
 * @param outputs In offset order per partition.
 */
export function checkDelivery(
  inputs: readonly DeliveryInput[],
  outputs: readonly DeliveryOutput[],
  guarantee: Guarantee,
): DeliveryFinding[] {
  const byId = Map.groupBy(outputs, ({ id }) => id);
  return [
    ...inputs.flatMap((input) => checkCounts(input, byId.get(input.id) ?? [], guarantee) ?? []),
    ...checkOrder(inputs, outputs),
  ];
}

/** Returns whether a guarantee forbids an anomaly. */
export function isForbidden(anomaly: Anomaly, guarantee: Guarantee): boolean {
  if (anomaly === 'lost') return guarantee !== 'at-most-once';
  if (anomaly === 'duplicate') return guarantee !== 'at-least-once';
  return guarantee === 'exactly-once' || (anomaly !== 'aborted-read' && anomaly !== 'partial');
}

function checkCounts(
  { id, expected, isAborted = false }: DeliveryInput,
  outputs: readonly DeliveryOutput[],
  guarantee: Guarantee,
): DeliveryFinding | undefined {
  const ratios = isAborted
    ? []
    : [...expected].map(([name, count]) => outputs.filter(({ topic }) => topic === name).length / count);
  const isShort = ratios.some((ratio) => ratio < 1);
  const candidates: readonly [Anomaly, boolean][] = [
    ['aborted-read', isAborted && outputs.length > 0],
    ['partial', new Set(ratios).size > 1],
    ['lost', isShort],
    ['duplicate', ratios.some((ratio) => ratio > 1)],
  ];
  const [anomaly] = candidates.find(([name, isFound]) => isFound && isForbidden(name, guarantee)) ?? [];
  return anomaly && { anomaly, id, outputs, isMissing: isShort && anomaly !== 'duplicate' };
}

/** Compares only first copies, because a redelivery repeats earlier records without reordering them. */
function* checkOrder(
  inputs: readonly DeliveryInput[],
  outputs: readonly DeliveryOutput[],
): Iterable<DeliveryFinding> {
  const ranks = new Map(inputs.map(({ id, orderKey }, index) => [id, { index, orderKey }]));
  const seen = new Set<string>();
  const latest = new Map<string, { readonly index: number; readonly output: DeliveryOutput }>();
  for (const output of outputs) {
    const { id, topic } = output;
    const rank = ranks.get(id);
    if (rank?.orderKey === undefined || seen.has(`${topic} ${id}`)) continue;
    seen.add(`${topic} ${id}`);
    const stream = `${partitionName(output)} ${rank.orderKey}`;
    const previous = latest.get(stream);
    if (previous === undefined || previous.index < rank.index)
      latest.set(stream, { index: rank.index, output });
    else yield { anomaly: 'reordered', id, outputs: [previous.output, output], isMissing: false };
  }
}

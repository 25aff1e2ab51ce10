import type { TraceMessageId } from '#core/lab-api/views/trace-messages.ts';
import type { TraceColumn, TraceMessage, TraceNode } from '#core/lab-api/views/trace-views.ts';

const COLUMNS: readonly TraceColumn[] = ['process', 'requests', 'coordinator', 'partition', 'consumer'];

type TraceNodeInit = Pick<TraceNode, 'id' | 'column' | 'phase' | 'atMs' | 'description'> &
  Partial<Omit<TraceNode, 'causes'>> & { readonly causes?: readonly (string | undefined)[] };

/** The acyclic cause-and-effect graph of a transaction trace. */
export class TraceGraph {
  readonly #nodes = new Map<string, TraceNode>();

  /** Adds a node and returns its ID. Causes that are not in the graph are dropped. */
  add({ causes = [], topicPartition, ...node }: TraceNodeInit): string {
    const fullNode: TraceNode = {
      lastAtMs: node.atMs,
      count: 1,
      tone: 'normal',
      bytes: [],
      process: null,
      topicPartition: topicPartition
        ? { topic: topicPartition.topic, partition: topicPartition.partition }
        : null,
      ...node,
      causes: causes.filter((cause) => cause !== undefined).filter((cause) => this.#nodes.has(cause)),
    };
    this.#nodes.set(fullNode.id, fullNode);
    return fullNode.id;
  }

  /** Adds an edge from cause to effect, unless a node is missing or the edge would create a cycle. */
  link(cause: string, effect: string): void {
    const node = this.#nodes.get(effect);
    if (node === undefined || !this.#nodes.has(cause) || cause === effect || node.causes.includes(cause))
      return;
    if (this.#leadsTo(effect, cause)) return;
    this.#nodes.set(effect, { ...node, causes: [...node.causes, cause] });
  }

  /** Replaces a node's timestamp with a more accurate one. */
  setTimestamp(id: string, atMs: number): void {
    const node = this.#nodes.get(id);
    if (node === undefined) return;
    const lastAtMs = node.count === 1 ? atMs : node.lastAtMs;
    this.#nodes.set(id, { ...node, atMs, lastAtMs });
  }

  has(id: string): boolean {
    return this.#nodes.has(id);
  }

  all(): readonly TraceNode[] {
    return [...this.#nodes.values()];
  }

  /** Returns the nodes in time order, with every cause before its effects. */
  toSortedNodes(): readonly TraceNode[] {
    const rank = new Map<string, { readonly atMs: number; readonly depth: number }>();
    const computeRank = (node: TraceNode): { readonly atMs: number; readonly depth: number } => {
      const cached = rank.get(node.id);
      if (cached !== undefined) return cached;
      let atMs = node.atMs ?? Number.NEGATIVE_INFINITY;
      let depth = 0;
      for (const cause of node.causes) {
        const causeNode = this.#nodes.get(cause);
        if (causeNode === undefined) continue;
        const causeRank = computeRank(causeNode);
        if (causeRank.atMs > atMs) atMs = causeRank.atMs;
        depth = Math.max(depth, causeRank.depth + 1);
      }
      const nodeRank = { atMs, depth };
      rank.set(node.id, nodeRank);
      return nodeRank;
    };
    return this.all()
      .map((node) => ({ node, ...computeRank(node) }))
      .sort(
        (a, b) =>
          a.atMs - b.atMs ||
          a.depth - b.depth ||
          COLUMNS.indexOf(a.node.column) - COLUMNS.indexOf(b.node.column),
      )
      .map(({ node }) => node);
  }

  #leadsTo(from: string, to: string): boolean {
    const seen = new Set<string>();
    const visit = (id: string): boolean => {
      if (id === from) return true;
      if (seen.has(id)) return false;
      seen.add(id);
      return (this.#nodes.get(id)?.causes ?? []).some(visit);
    };
    return visit(to);
  }
}

/** Creates a localisable message for a trace. */
export function createTraceMessage(key: TraceMessageId, params: TraceMessage['params'] = {}): TraceMessage {
  return { key, params };
}

/** Returns the message parameters for an inclusive offset range. `span` is 0 for a single offset. */
export function toRangeParams(firstOffset: number, lastOffset: number): TraceMessage['params'] {
  return { firstOffset, lastOffset, span: lastOffset - firstOffset };
}

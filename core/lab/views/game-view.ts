import { type Game, PROCESSES } from '#core/challenge/game.ts';
import { toClientId } from '#core/challenge/game-cluster.ts';
import { judgeGame } from '#core/challenge/judge-game.ts';
import { GATED_APIS } from '#core/challenge/request-gate.ts';
import type { AnomalyView, GameView } from '#core/lab-api/views/challenge-views.ts';
import type { PartitionLogTail, SequenceItem, SequenceView } from '#core/lab-api/views/sequence-views.ts';
import { buildSequenceView } from './diagrams/sequence/sequence-view.ts';

/** Returns a challenge's game after its last move. */
export function toGameView(game: Game): GameView {
  const judgement = judgeGame(game);
  return {
    ...judgement,
    sequence: drawGame(game, judgement.anomalies),
    previousSeq: game.played.at(-1)?.seq ?? null,
    waiting: game.waiting[0] ?? null,
    legalMoves: game.legalMoves,
    instances: game.instances,
  };
}

function drawGame(
  { challenge, cluster: { history }, waiting, pipelinedSends }: Game,
  anomalies: readonly AnomalyView[],
): SequenceView {
  const query = {
    source: challenge.id,
    clientIds: PROCESSES.map(toClientId),
    topics: [challenge.output],
    expanded: [{ fromSeq: 0, toSeq: history.last }],
  };
  const view = buildSequenceView(history, query, { startedAtMs: 0 });
  const markWaiting = (item: SequenceItem): SequenceItem =>
    item.kind === 'request' && waiting.some(({ frame }) => frame === item.frame)
      ? { ...item, delivery: 'waiting' }
      : item;
  const items = view.items.filter(isEssential).map(markWaiting);
  for (const { seq, atMs, process: processId, value } of pipelinedSends) {
    const client = view.clients.findIndex((each) => each.processId === processId);
    const index = items.findLastIndex((item) => item.seq < seq) + 1;
    items.splice(index, 0, { kind: 'pipelined', seq, atMs, client, record: { key: null, value } });
  }
  return {
    ...view,
    clients: view.clients.map((client) => ({ ...client, role: 'instance' })),
    items,
    logs: view.logs.map((log) => markDuplicates(log, anomalies)),
  };
}

/** Returns false for the requests that need no move, and for the coordinator's routine work. */
function isEssential(item: SequenceItem): boolean {
  if (item.kind === 'state')
    return item.change.cause === 'fence' || item.change.cause === 'timeout' || item.fencing !== undefined;
  if ('api' in item) return GATED_APIS.includes(item.api);
  return item.kind !== 'verification' && item.kind !== 'verified';
}

/** Replaces the diagram's result, which is about one batch, with that of the checks, which also find a record that was processed twice. */
function markDuplicates(log: PartitionLogTail, anomalies: readonly AnomalyView[]): PartitionLogTail {
  const repeats = anomalies.flatMap(({ kind, offsets }) => (kind === 'duplicate' ? offsets.slice(1) : []));
  return {
    ...log,
    outcome: null,
    cells: log.cells.map((cell) =>
      repeats.includes(cell.offset) ? { ...cell, duplicate: 'certain' } : cell,
    ),
  };
}

/** The progress of the recipes about transactions and their consumers. */
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import {
  command,
  findKill,
  findLiveInstance,
  listBatches,
  makeIdle,
  makeReady,
  miss,
  openTransaction,
  type RecipeProgress,
  type RecipeState,
  reach,
  step,
} from './recipe-progress.ts';

const WAITING_RECORDS = 2;

/** Send, Kill, Send twice from the other producer, Restart. */
export function followLso(state: RecipeState): RecipeProgress {
  const { process, producer, lanes, instances } = state;
  const kill = findKill(state);
  const batch = listBatches(state, kill?.atMs).at(-1);
  // The other producer's start would take the headline from the first write.
  if (!batch && producer.state === 'starting') return step('open');
  // A remote cluster's log arrives with the next poll.
  if (kill === undefined)
    return openTransaction('open', state) ?? (batch ? command('abandon', 'kill', process) : step('open'));
  const latest = state.moments.findLast(
    ({ name, seq }) => seq < kill.seq && ['stored', 'decided', 'endReported'].includes(name),
  );
  const wasOpen = kill.name === 'outlived' || kill.values['isOpen'] === 'true' || latest?.name === 'stored';
  if (!batch || !wasOpen || batch.verdict === 'committed') return miss('killed');
  const [from, to = 0] = [batch.transactionFirstOffset ?? 0, lanes[0]?.lastStableOffset];
  const count = listBatches({ ...state, instances: [producer] })
    .flatMap(({ records }) => records)
    .filter(({ offset }) => offset > from && offset < (batch.markerOffset ?? Infinity)).length;
  if (batch.markerOffset === null) {
    if (findLiveInstance(state) || !process.openTransaction) return step('unblock');
    if (count >= WAITING_RECORDS) return command('unblock', 'restart', process);
    const reason = count === 0 ? 'queue' : 'queueMore';
    return makeIdle(reason, producer) ?? command(reason, 'send', producer);
  }
  if (count === 0) return miss('nothingBlocked');
  if (lanes[0]?.openTransactions.some(({ firstOffset }) => firstOffset < from)) return miss('shared');
  const isSettled = to > from && instances.every((each) => each.state !== 'starting');
  return isSettled ? reach({ from, to, count, other: toProcessLabel(producer.id) }, batch) : step('unblock');
}

/** Send the input, then Kill, Restart and Commit the processor. */
export function followProcessor(state: RecipeState): RecipeProgress {
  const { producer, instances } = state;
  const batches = listBatches(state);
  const aborted = batches.filter(({ verdict }) => verdict === 'aborted').flatMap(({ records }) => records);
  const repeated = batches.findLast(
    ({ verdict, records: [first] }) =>
      verdict !== 'aborted' && aborted.some(({ key, value }) => key === first?.key && value === first.value),
  );
  if (repeated?.verdict === 'committed') return reach({}, repeated);
  const processor = findLiveInstance(state) ?? state.process;
  // A replaced instance keeps its partition for as long as it is a member of the group.
  const stale = instances.find(({ state, fencing }) => state !== 'dead' && fencing);
  if (stale) return command('stale', 'kill', stale);
  const isRedoing = batches.some(({ verdict }) => verdict !== 'committed');
  if (processor.state === 'dead' && isRedoing) return command('reread', 'restart', processor);
  const reason = repeated ? 'commitBoth' : isRedoing ? 'reread' : 'input';
  const obstacle = makeReady(reason, processor);
  if (obstacle) return obstacle;
  if (batches.at(-1)?.verdict === 'open') {
    const [why, name] = repeated ? (['commitBoth', 'commit'] as const) : (['crash', 'kill'] as const);
    return processor.availableCommands.includes('commit') ? command(why, name, processor) : step(why);
  }
  const { lag, hasJoined } = processor.consumption ?? {};
  if (isRedoing || !hasJoined || lag) return step(reason);
  return makeIdle('input', producer) ?? command('input', 'send', producer);
}

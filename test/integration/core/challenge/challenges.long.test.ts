import { describe, expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import { describeInstallation } from '#core/host/installation.ts';
import { createChallengeCalls } from '#core/lab/calls/challenge-calls.ts';
import { listProgram } from '#core/lab-api/challenge-program.ts';
import { isFaultMove, type Move } from '#core/lab-api/views/challenge-views.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { applyEdit, type Edit, SOLUTIONS } from '../../../support/challenge-solutions.ts';

const calls = createChallengeCalls({ clock: new SimClock(), installation: describeInstallation() });
const challenges = await calls['challenges.list'](null);

function getSolution(challenge: string) {
  return requireNonNull(
    SOLUTIONS.find(({ id }) => id === challenge),
    `a solution of ${challenge}`,
  );
}

function createInput(challenge: string, edit: Edit = {}) {
  const { program } = requireNonNull(
    challenges.find(({ id }) => id === challenge),
    challenge,
  );
  return {
    challenge,
    program: applyEdit(program, edit),
    moves: getSolution(challenge).attack,
    searchId: 'search',
  };
}

const search = async (challenge: string, edit?: Edit) =>
  calls['challenges.search'](createInput(challenge, edit));

/** Returns the distinct pairs of a fault and the result of a trial that failed with it. */
async function listFailures(challenge: string, edit: Edit): Promise<string[]> {
  const failed = (await search(challenge, edit)).cells.filter(({ trial }) => trial?.result !== 'passed');
  return [...new Set(failed.map(({ fault, trial }) => `${fault}: ${trial?.result}`))].sort();
}

async function listItems(challenge: string, moves: readonly Move[], edit?: Edit) {
  return (await calls['challenges.play']({ ...createInput(challenge, edit), moves })).sequence.items;
}

describe.each(challenges)('$id', ({ id, fewestFaults }) => {
  it('is broken with the stated number of faults, and the search finds the same flaw', async () => {
    const input = createInput(id);
    const { isGoalReached, anomalies } = await calls['challenges.play'](input);
    expect(isGoalReached).toBe(true);
    expect(input.moves.filter(isFaultMove)).toHaveLength(fewestFaults);
    const { baseline, attack, cells } = await search(id);
    expect(baseline?.result).toBe('passed');
    expect(attack?.moves.slice(0, input.moves.length)).toEqual(input.moves);
    expect(cells.map(({ trial }) => trial?.result)).toContain(anomalies[0]?.kind);
  });

  it('accepts the intended fix and rejects a plausible one', async () => {
    const { fix, wrongFix } = getSolution(id);
    expect((await search(id, fix)).status).toBe('passed');
    expect(await search(id, wrongFix)).toMatchObject({ status: 'failed', baseline: { result: 'passed' } });
  });
});

it('accepts another fix that keeps the guarantee', async () => {
  const settings = { 'max.in.flight.requests.per.connection': '1' };
  expect((await search('reordered-retry', { settings })).status).toBe('passed');
});

it('accepts subscribe() as a fix for a zombie with its own transactional.id', async () => {
  expect((await search('unfenced-zombie', { toggle: [0, 1] })).status).toBe('passed');
});

it('rejects subscribe() with a shared transactional.id, because the members fence each other', async () => {
  const failures = await listFailures('unfenced-zombie', {
    toggle: [0, 1],
    settings: { 'transactional.id': 'billing' },
  });
  expect(failures).toEqual([expect.stringMatching(/^rebalance: /)]);
});

it('rejects a rewind that waits for its own pending offsets', async () => {
  const input = createInput('abort-without-rewind', { toggle: [7], moveUp: 7 });
  const program = applyEdit(input.program, { moveUp: 6 });
  const { cells } = await calls['challenges.search']({ ...input, program });
  expect(cells.filter(({ trial }) => trial?.result !== 'passed')).toMatchObject([
    { api: 'EndTxn', nth: 1, trial: { result: 'stalled' } },
    { api: 'EndTxn', nth: 2, trial: { result: 'stalled' } },
  ]);
});

it('opens the replay of a stalled trial at the stall', async () => {
  const input = createInput('whole-program', { toggle: [6, 7] });
  const { cells } = await calls['challenges.search'](input);
  const { moves = [], position = 0 } = cells.find(({ trial }) => trial?.result === 'stalled')?.trial ?? {};
  const findDefect = async (count: number) =>
    (await calls['challenges.play']({ ...input, moves: moves.slice(0, count) })).defect;
  expect([await findDefect(position - 1), await findDefect(position)]).toEqual([null, 'stalled']);
});

it('lists no alternative that does not run', () => {
  const challenge = requireNonNull(challenges.at(-1), 'the last challenge');
  const listing = listProgram(challenge, challenge.program).map(({ code }) => code);
  expect(listing.join('\n')).not.toMatch(/groupMetadata\(\)|committed\(/);
});

it('offers no single commented-out line, which would be the answer', () => {
  const countComments = (challenge: (typeof challenges)[number]) =>
    listProgram(challenge, challenge.program).filter(({ step }) => step?.isEnabled === false).length;
  expect(challenges.filter((challenge) => countComments(challenge) === 1).map(({ id }) => id)).toEqual([]);
});

it('accepts the solution that version 0.4.0 saved, which ticked a line that is now an alternative', async () => {
  expect((await search('offsets-outside-transaction', { toggle: [3, 5] })).status).toBe('passed');
});

it('does not report an order as lost while its offset is uncommitted', async () => {
  const moves = ['deliver', 'deliver', 'deliver', 'retriable-error', 'deliver'] as const;
  expect(await calls['challenges.play']({ ...createInput('abort-without-rewind'), moves })).toMatchObject({
    legalMoves: [],
    anomalies: [],
    unprocessedValues: ['order-2'],
    defect: 'incomplete',
  });
});

it('reveals the next mistake of the whole program after each fix', async () => {
  const { settings = {} } = getSolution('whole-program').fix;
  const list = (edit: Edit) => listFailures('whole-program', edit);
  expect(await list({})).toEqual(['rebalance: crashed', 'retriable-error: duplicate']);
  expect(await list({ toggle: [6, 7] })).toEqual(['rebalance: crashed', 'retriable-error: stalled']);
  expect(await list({ toggle: [6, 7], moveUp: 8, settings })).toEqual(['zombie: duplicate']);
});

it('rejects a fix that omits the aborted transaction', async () => {
  expect((await search('late-end-txn', { toggle: [3, 4, 5] })).baseline?.result).toBe('incomplete');
});

it('rejects a fix that leaves its transaction open', async () => {
  const edit = { ...getSolution('late-end-txn').fix, toggle: [5] };
  expect((await search('late-end-txn', edit)).baseline?.result).toBe('incomplete');
});

it('rejects a zombie that sends its offsets first, because it can be paused before that', async () => {
  expect((await search('unfenced-zombie', { moveUp: 4 })).status).toBe('failed');
});

it('stops a program that rewinds forever', async () => {
  const input = createInput('abort-without-rewind', { toggle: [5, 7] });
  const { instances } = await calls['challenges.play']({ ...input, moves: ['retriable-error'] });
  expect(instances[0]?.error).toContain('stopped the loop');
});

it('rejects a processor that never commits its offsets', async () => {
  expect((await search('offsets-outside-transaction', { toggle: [5] })).baseline?.result).toBe('incomplete');
});

it('rejects a fix that cannot write after a broker failure', async () => {
  const settings = { acks: 'all', 'min.insync.replicas': '3' };
  expect(await search('unreplicated-ack', { settings })).toMatchObject({
    status: 'failed',
    attack: { result: 'incomplete' },
  });
});

it.each([
  { acks: '1', moves: ['deliver', 'pause-broker'], visibleValues: ['deposit-1'], isGoalReached: true },
  // The first retry reaches the former leader, which rejects it.
  {
    acks: 'all',
    moves: ['deliver', 'pause-broker', 'deliver', 'deliver'],
    visibleValues: ['deposit-1', 'deposit-2'],
    isGoalReached: false,
  },
] as const)(
  'replaces a paused leader before it resumes, with acks=$acks',
  async ({ acks, moves, ...expected }) => {
    const view = await calls['challenges.play']({
      ...createInput('unreplicated-ack', { settings: { acks } }),
      moves,
    });
    expect(view).toMatchObject({ ...expected, legalMoves: [], defect: null });
    expect(
      view.sequence.items.filter(({ kind }) => kind === 'broker' || kind === 'leaderChanged'),
    ).toMatchObject([
      { nodeId: 1, change: 'paused' },
      { leader: 2, missingFromOffset: 1 },
      { nodeId: 1, change: 'resumed' },
    ]);
  },
);

it('keeps a replicated record if the leader is isolated during its retry', async () => {
  const input = createInput('unreplicated-ack', { settings: { acks: 'all' } });
  const view = await calls['challenges.play']({
    ...input,
    moves: ['deliver', 'lose-response', 'network-partition'],
  });
  expect(view).toMatchObject({ visibleValues: ['deposit-1', 'deposit-2'], defect: null });
});

it('draws the ISR shrinking before an isolated leader dies', async () => {
  const items = await listItems('unreplicated-ack', ['network-partition']);
  const death = items.findIndex(({ kind }) => kind === 'broker');
  expect(items[death - 1]).toMatchObject({ kind: 'isrChanged', isr: [1] });
});

it('draws a request in flight when it is sent, and its next attempt as a retry', async () => {
  expect((await listItems('reordered-retry', ['deliver', 'lose-request'])).slice(3, 7)).toMatchObject([
    { kind: 'request', delivery: 'lost' },
    { kind: 'pipelined', record: { value: 'shipped' } },
    { kind: 'noResponse' },
    { kind: 'request', resend: 'certain' },
  ]);
});

it('draws no producer state for a batch that the new leader does not have', async () => {
  const settings = { acks: 'all', 'min.insync.replicas': '3' };
  const items = await listItems('unreplicated-ack', ['lose-leader', 'deliver'], { settings });
  expect(items.find(({ kind }) => kind === 'rejected')).toMatchObject({ check: 'minIsr', producers: [] });
});

it('reports the late duplicate that makes a leader reject the next sequence number', async () => {
  const items = await listItems('late-end-txn', [
    'delay-request',
    'deliver',
    'deliver',
    'release',
    'deliver',
  ]);
  expect(items.find(({ kind }) => kind === 'rejected')).toMatchObject({ earliestSequence: 0 });
});

it('draws an uncaught exception as fatal only if the producer cannot continue', async () => {
  const timedOut = await listItems('lost-ack', ['lose-request'], { settings: { retries: '0' } });
  expect(timedOut.findLast(({ kind }) => kind === 'process')).toMatchObject({ change: 'exited' });
  const { fix } = getSolution('unfenced-zombie');
  const fenced = await listItems(
    'unfenced-zombie',
    ['deliver', 'deliver', 'zombie', 'deliver', 'deliver', 'deliver', 'resume'],
    fix,
  );
  expect(fenced.findLast(({ kind }) => kind === 'process')).toMatchObject({ change: 'failed' });
});

it("reports the producer's exception for conflicting settings", async () => {
  const input = createInput('lost-ack', { settings: { 'enable.idempotence': 'true', acks: '1' } });
  const { instances } = await calls['challenges.play']({ ...input, moves: [] });
  expect(instances[0]?.error).toMatch(/^ConfigException: .*acks/);
  expect((await calls['challenges.search'](input)).baseline?.result).toBe('incomplete');
});

it('rejects a move or a setting that the challenge does not offer', async () => {
  const rejection = { failure: { code: 'BAD_INPUT' } };
  await expect(
    calls['challenges.play']({ ...createInput('lost-ack'), moves: ['kill'] }),
  ).rejects.toMatchObject(rejection);
  await expect(search('lost-ack', { settings: { retries: '9' } })).rejects.toMatchObject(rejection);
});

it('reports a partly filled grid, and forgets a cancelled search', async () => {
  const input = createInput('abort-without-rewind');
  const abort = new AbortController();
  const searching = calls['challenges.search'](input, { signal: abort.signal });
  const readCells = async () => (await calls['challenges.searchProgress'](input))?.cells;
  while (!(await readCells())?.[0]?.trial) await new Promise(setImmediate);
  expect((await readCells())?.at(-1)?.trial).toBeNull();
  abort.abort();
  await expect(searching).rejects.toThrow(TaskCancelledError);
  expect(await readCells()).toBeUndefined();
});

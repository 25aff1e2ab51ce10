/** Empties the lab without deleting anything that is neither saved nor confirmed. */
import { describeError } from '#core/base/message.ts';
import { nameRun } from '#core/lab-api/run-name.ts';
import type { ResetLoss } from '#core/lab-api/views/cleanup-views.ts';
import type { SavedRuns } from '../export/saved-runs.ts';
import type { Lab } from '../lab.ts';
import { listCreatedTopics } from '../sandbox/created-topics.ts';
import { listOversizedTopics } from '../sandbox/disk-limits.ts';
import { listTopicVersions } from '../sandbox/topic-versions.ts';

/** The last records of a producer that was auto-sending can arrive during a save, which is then repeated. */
const SAVE_ATTEMPTS_MAX = 4;

class UnconfirmedLossError extends Error {}

/** Implements `lab.startAfresh`. @throws {LabError} READ_ONLY, or the error of `Lab.empty`. */
export async function startAfresh(lab: Lab, confirmed: readonly ResetLoss[]): Promise<readonly ResetLoss[]> {
  lab.requireWritable();
  await lab.cluster.refresh?.();
  const { savedRuns } = lab;
  const accepted = new Set(confirmed.map(({ kind, name }) => `${kind} ${name}`));
  const isConfirmed = ({ kind, name }: ResetLoss) => accepted.has(`${kind} ${name}`);
  const ownIds = listOwnTopicIds(lab);
  const isDemoUnfinished = nameRun(lab.demo.findStory(undefined) ?? null).ending === 'unfinished';
  const demo: ResetLoss[] = isDemoUnfinished && savedRuns ? [{ kind: 'demo', name: '' }] : [];
  let unsaved = savedRuns ? listOversizedLogs(lab) : listTemporaryData(lab);
  const listLosses = () => [...listExternalData(lab, ownIds), ...demo, ...unsaved];
  if (savedRuns && listLosses().every(isConfirmed)) unsaved = await saveRuns(lab, savedRuns, ownIds);
  if (!listLosses().every(isConfirmed)) return listLosses();
  try {
    // An external program can write while the lab's clients exit.
    await lab.empty(() => {
      if (!listLosses().every(isConfirmed)) throw new UnconfirmedLossError();
    });
    return [];
  } catch (error) {
    if (error instanceof UnconfirmedLossError) return listLosses();
    throw error;
  }
}

/** Saves the demo and the sandbox, and returns what the files lack. The lab is changed only after the first save has succeeded. */
async function saveRuns(lab: Lab, savedRuns: SavedRuns, ownIds: ReadonlySet<string>): Promise<ResetLoss[]> {
  const listTopics = () => listTopicVersions(lab).filter(({ isOfDemo }) => !isOfDemo);
  try {
    for (let attempt = 1; ; attempt++) {
      const versions = new Set(await savedRuns.saveBeforeReset());
      const senders = lab.processes.all().filter(({ settings }) => settings.transactionsPerSecond > 0);
      for (const process of senders) process.setAuto({ transactionsPerSecond: 0 });
      const oversized = listOversizedLogs(lab);
      const outdated = listTopics().filter(
        ({ name, version }) => !versions.has(version) && !oversized.some((each) => each.name === name),
      );
      // The user has confirmed that a program which keeps writing loses its last records.
      if (attempt === SAVE_ATTEMPTS_MAX || senders.length + outdated.length === 0)
        return [
          ...oversized,
          ...toLosses(
            'topic',
            outdated.filter(({ id }) => !isExternal(lab, ownIds, id)),
          ),
        ];
    }
  } catch (error) {
    return [...toLosses('topic', listTopics()), { kind: 'run', name: '', reason: describeError(error) }];
  }
}

function listOversizedLogs(lab: Lab): ResetLoss[] {
  return [...listOversizedTopics(lab, 'sandbox'), ...listOversizedTopics(lab, 'demo')].map((name) => ({
    kind: 'topic',
    name,
  }));
}

function listTemporaryData(lab: Lab): ResetLoss[] {
  return [
    ...toLosses('topic', listTopicVersions(lab)),
    { kind: 'temporaryRun', name: lab.cluster.bootstrap },
  ];
}

/** Includes the topics of the lab's clients, which the broker may have created for them. Without saved runs or on a copy, the origin is irrelevant. */
function listOwnTopicIds(lab: Lab): ReadonlySet<string> {
  const names = [...listCreatedTopics(lab), ...lab.processes.all().map(({ settings }) => settings.topic)];
  const own = listTopicVersions(lab).filter(
    ({ name, isOfDemo }) => !lab.savedRuns || lab.copy || isOfDemo || names.includes(name),
  );
  return new Set(own.map(({ id }) => id));
}

function isExternal({ savedRuns }: Lab, ownIds: ReadonlySet<string>, topicId: string): boolean {
  return !ownIds.has(topicId) || savedRuns?.externalTopicIds.has(topicId) === true;
}

function listExternalData(lab: Lab, ownIds: ReadonlySet<string>): ResetLoss[] {
  const { history, workspaces, savedRuns } = lab;
  const topics = listTopicVersions(lab).filter(({ id }) => isExternal(lab, ownIds, id));
  const ids = history.cluster.transactionalIds
    .values()
    .flatMap(({ transactionalId: name, workspace }) =>
      savedRuns && !lab.copy && workspace !== 'demo' && !workspaces.isHeldBySandbox(name) ? { name } : [],
    );
  return [...toLosses('external', topics), ...toLosses('transactionalId', ids)];
}

function toLosses(kind: ResetLoss['kind'], items: readonly { readonly name: string }[]): ResetLoss[] {
  return items.map(({ name }) => ({ kind, name }));
}

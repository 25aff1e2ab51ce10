/** Empties the lab without deleting anything that is neither saved nor confirmed. */
import type { ResetLoss } from '#core/lab-api/views/cleanup-views.ts';
import type { SavedRuns } from '../export/saved-runs.ts';
import type { Lab } from '../lab.ts';
import { listCreatedTopics } from './created-topics.ts';
import { listTopicVersions } from './topic-versions.ts';

/** The last records of a producer that was auto-sending can arrive during a save, which is then repeated. */
const SAVE_ATTEMPTS_MAX = 3;

class UnconfirmedLossError extends Error {}

/** Implements `lab.startAfresh`. @throws {LabError} READ_ONLY, or the error of `Lab.empty`. */
export async function startAfresh(lab: Lab, confirmed: readonly ResetLoss[]): Promise<readonly ResetLoss[]> {
  lab.requireWritable();
  await lab.cluster.refresh?.();
  const { savedRuns } = lab;
  const isConfirmed = ({ kind, name }: ResetLoss) =>
    confirmed.some((each) => each.kind === kind && each.name === name);
  const ownIds = listOwnTopicIds(lab);
  const { paths, unsaved } = savedRuns
    ? await saveRuns(lab, savedRuns, ownIds)
    : { paths: [], unsaved: listTemporaryData(lab) };
  const listLosses = () => [...listExternalData(lab, ownIds), ...unsaved];
  if (!listLosses().every(isConfirmed)) {
    savedRuns?.discard(paths);
    return listLosses();
  }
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

/** Saves the demo and the sandbox. Returns the new files, and the lab's own data that they lack or displace. */
async function saveRuns(lab: Lab, savedRuns: SavedRuns, ownIds: ReadonlySet<string>) {
  for (const process of lab.processes.all())
    if (process.settings.transactionsPerSecond > 0) process.setAuto({ transactionsPerSecond: 0 });
  // The logs are saved from running brokers. If none starts, the failed save is reported.
  await lab.cluster.control?.start().catch(() => undefined);
  const listOwn = () =>
    listTopicVersions(lab).filter(({ id, isOfDemo }) => !isOfDemo && !isExternal(lab, ownIds, id));
  for (let attempt = 1; ; attempt++) {
    const before = JSON.stringify(listOwn());
    const { paths, versions, isDemoSaved } = await savedRuns.saveLive();
    const topics = listOwn();
    if (attempt < SAVE_ATTEMPTS_MAX && JSON.stringify(topics) !== before) {
      savedRuns.discard(paths);
      continue;
    }
    const unsaved = [
      ...toLosses(
        'topic',
        topics.filter(({ version }) => !versions?.includes(version)),
      ),
      ...toLosses('savedRun', savedRuns.listExcess()),
    ];
    if (versions === null) unsaved.push({ kind: 'run', name: '' });
    if (!isDemoSaved && lab.demo.findStory(undefined)) unsaved.push({ kind: 'demo', name: '' });
    return { paths, unsaved };
  }
}

function listTemporaryData(lab: Lab): ResetLoss[] {
  return [
    ...toLosses('topic', listTopicVersions(lab)),
    { kind: 'temporaryRun', name: lab.cluster.bootstrap },
  ];
}

/** Includes the topics of the lab's clients, which the broker may have created for them. Without saved runs, the origin is irrelevant. */
function listOwnTopicIds(lab: Lab): ReadonlySet<string> {
  const names = [...listCreatedTopics(lab), ...lab.processes.all().map(({ settings }) => settings.topic)];
  const own = listTopicVersions(lab).filter(
    ({ name, isOfDemo }) => !lab.savedRuns || isOfDemo || names.includes(name),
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
      savedRuns && workspace !== 'demo' && !workspaces.isHeldBySandbox(name) ? { name } : [],
    );
  return [...toLosses('external', topics), ...toLosses('transactionalId', ids)];
}

function toLosses(kind: ResetLoss['kind'], items: readonly { readonly name: string }[]): ResetLoss[] {
  return items.map(({ name }) => ({ kind, name }));
}

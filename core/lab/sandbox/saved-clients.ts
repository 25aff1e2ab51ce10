import * as v from 'valibot';
import type { Cancel } from '#core/base/clock.ts';
import type { EventType, Json } from '#core/events/events.ts';
import { PROCESS_LABEL } from '#core/lab-api/process-id.ts';
import { listPosition, RECENT_LISTS_MAX, recentList } from '#core/lab-api/records/list-setting.ts';
import { NUMBERED_IDS_MAX } from '../clients/producers/record-numbers.ts';
import { parseClientSettings } from '../clients/stored-settings.ts';
import { StateStore } from '../storage/state-store.ts';
import type { SandboxLab } from './sandbox-lab.ts';

const FILE_NAME = 'fencepost-clients';
const STATE_KEY = 'clients';
/** Dead clients stay listed until the user removes them, so their number has no other limit. */
const CLIENTS_MAX = 100;
const CLIENTS = v.pipe(
  v.array(
    v.object({
      label: v.pipe(v.string(), v.regex(PROCESS_LABEL)),
      settings: v.unknown(),
      listPosition: v.optional(listPosition),
    }),
  ),
  v.maxLength(CLIENTS_MAX),
);
const NUMBERS_KEY = 'recordNumbers';
const COUNT = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const SERIES = v.object({ topic: v.string(), letter: v.string() });
const NUMBERS = v.pipe(
  v.array(v.tuple([v.string(), COUNT, v.optional(SERIES)])),
  v.maxLength(NUMBERED_IDS_MAX),
);
const LETTERS_KEY = 'letterCounts';
const LETTERS = v.pipe(v.array(v.tuple([v.string(), COUNT])), v.maxLength(NUMBERED_IDS_MAX));
const RECENT_KEY = 'recentLists';
const RECENT = v.pipe(v.array(recentList), v.maxLength(RECENT_LISTS_MAX));
const SAVE_TRIGGERS = new Set<EventType>([
  'process.configured',
  'process.stateChanged',
  'process.removed',
  'lab.reset',
]);
/** Record numbers are stored this long after a commit, so that auto-send does not flush the file in every transaction. */
const NUMBERS_DELAY_MS = 2_000;

/**
 * Lists the sandbox's clients of the previous launch as stopped, and stores every later change at once, so that it survives a kill.
 * `isComplete` is false if any could not be read. `stop` makes a last attempt to store a change that failed.
 * @param directory The directory of the cluster whose topics the clients use.
 */
export function restoreClients(
  { platform, bus, processes }: SandboxLab,
  directory: string,
): { readonly isComplete: boolean; readonly stop: Cancel } {
  const state = new StateStore(platform.disk, directory, FILE_NAME);
  const stored = (state.read(STATE_KEY, CLIENTS) ?? []).map((client) => ({
    ...client,
    settings: parseClientSettings(client.settings),
  }));
  processes.lists.directory = directory;
  processes.lists.recent = state.read(RECENT_KEY, RECENT) ?? [];
  for (const { settings, ...client } of stored) if (settings) processes.addStopped({ ...client, settings });
  const isComplete = state.isLoaded && state.corruption === null && stored.every(({ settings }) => settings);
  if (!isComplete) processes.lists.spareUnused(stored.map(({ settings }) => settings?.list?.id));
  // The last visit's experiment held the lists that were replaced. Its saved run has them now.
  processes.pruneLists();
  const { recordNumbers } = processes;
  recordNumbers.restore(state.read(NUMBERS_KEY, NUMBERS) ?? []);
  for (const [topic, count] of state.read(LETTERS_KEY, LETTERS) ?? [])
    recordNumbers.reserveLetters(topic, count);
  const store = (key: string, value: Json): void => {
    if (JSON.stringify(value) !== JSON.stringify(state.peek(key) ?? [])) state.tryWrite(key, value);
  };
  let cancelSave: Cancel | undefined;
  const save = ({ isFinal } = { isFinal: false }): void => {
    cancelSave?.();
    cancelSave = undefined;
    // After a kill, a stored number can be too low, so its ID must not continue with the same letter.
    store(
      NUMBERS_KEY,
      recordNumbers
        .list()
        .map(([id, number, series]) => (isFinal && series ? [id, number, series] : [id, number])),
    );
    store(RECENT_KEY, processes.lists.recent);
    store(LETTERS_KEY, recordNumbers.listLetterCounts());
    const clients = processes
      .all()
      .filter(({ workspace }) => workspace === 'sandbox')
      .slice(-CLIENTS_MAX)
      .map(({ label, settings, listCheckpoint }) => ({
        label,
        settings: parseClientSettings(settings) ?? null,
        ...(settings.list && { listPosition: listCheckpoint.decided }),
      }));
    store(STATE_KEY, clients);
  };
  const unsubscribe = bus.subscribe(({ type, data }) => {
    if (SAVE_TRIGGERS.has(type)) save();
    else if (type === 'txn.stateChanged' || (type === 'process.counted' && data.listPosition))
      cancelSave ??= platform.clock.schedule(NUMBERS_DELAY_MS, save);
  });
  return {
    isComplete,
    stop() {
      unsubscribe();
      save({ isFinal: true });
    },
  };
}

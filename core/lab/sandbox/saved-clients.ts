import * as v from 'valibot';
import type { Cancel } from '#core/base/clock.ts';
import { PROCESS_LABEL } from '../clients/producers/process-manager.ts';
import { NUMBERED_IDS_MAX } from '../clients/producers/record-numbers.ts';
import { parseClientSettings } from '../clients/stored-settings.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { StateStore } from '../state-store.ts';

const FILE_NAME = 'fencepost-clients';
const STATE_KEY = 'clients';
/** Dead clients stay listed until the user removes them, so their number has no other limit. */
const CLIENTS_MAX = 100;
const CLIENTS = v.pipe(
  v.array(v.object({ label: v.pipe(v.string(), v.regex(PROCESS_LABEL)), settings: v.unknown() })),
  v.maxLength(CLIENTS_MAX),
);
const NUMBERS_KEY = 'recordNumbers';
const NUMBERS = v.pipe(
  v.array(v.tuple([v.string(), v.pipe(v.number(), v.safeInteger(), v.minValue(0))])),
  v.maxLength(NUMBERED_IDS_MAX),
);
/** Record numbers are stored this long after a commit, so that auto-send does not flush the file in every transaction. */
const NUMBERS_DELAY_MS = 2_000;

/**
 * Lists the sandbox's clients of the previous launch as stopped, and stores every later change at once, so that it survives a kill.
 * `isComplete` is false if any could not be read. `stop` makes a last attempt to store a change that failed.
 * @param directory The directory of the cluster whose topics the clients use.
 */
export function restoreClients(
  { platform, bus, processes }: LabContext,
  directory: string,
): { readonly isComplete: boolean; readonly stop: Cancel } {
  const state = new StateStore(platform.disk, directory, FILE_NAME);
  const read = () => state.read(STATE_KEY, CLIENTS) ?? [];
  const stored = read().map(({ label, settings }) => ({ label, settings: parseClientSettings(settings) }));
  for (const { label, settings } of stored) if (settings) processes.addStopped(settings, label);
  const readNumbers = () => state.read(NUMBERS_KEY, NUMBERS) ?? [];
  processes.recordNumbers.restore(readNumbers());
  let cancelSave: Cancel | undefined;
  const save = (): void => {
    cancelSave?.();
    cancelSave = undefined;
    const numbers = processes.recordNumbers.list();
    if (JSON.stringify(numbers) !== JSON.stringify(readNumbers())) state.tryWrite(NUMBERS_KEY, numbers);
    const clients = processes
      .all()
      .filter(({ workspace }) => workspace === 'sandbox')
      .slice(-CLIENTS_MAX)
      .map(({ label, settings }) => ({ label, settings: parseClientSettings(settings) ?? null }));
    if (JSON.stringify(clients) !== JSON.stringify(read())) state.tryWrite(STATE_KEY, clients);
  };
  const unsubscribe = bus.subscribe(({ type }) => {
    if (type === 'process.configured' || type === 'process.removed') save();
    else if (type === 'txn.stateChanged') cancelSave ??= platform.clock.schedule(NUMBERS_DELAY_MS, save);
  });
  return {
    isComplete: state.corruption === null && stored.every(({ settings }) => settings),
    stop() {
      unsubscribe();
      save();
    },
  };
}

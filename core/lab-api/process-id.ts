/**
 * Process IDs and labels. A label (`A`, `B`, …) is what the user sees; it is unique only within one run of a workspace. An ID is
 * unique for the lifetime of the lab, so events and batches are never attributed to another process with the same label.
 */
import { isExternalInstance, toExternalClientId } from '#core/base/external-process.ts';

const SEPARATOR = '@';
/** Matches a label: its letter and its round. */
export const PROCESS_LABEL = /^([A-Z])(\d{0,4})$/;

/** Returns the ID of the process with `label` in run number `run`. In run 0, the initial sandbox, the ID equals the label. */
export function createProcessId(label: string, run: number): string {
  return run === 0 ? label : `${label}${SEPARATOR}${run}`;
}

/** Returns the label to display for a process ID. Null, which stands for an unidentified client, is passed through. */
export function toProcessLabel(id: string): string;
export function toProcessLabel(id: string | null): string | null;
export function toProcessLabel(id: string | null): string | null {
  if (id?.startsWith(SEPARATOR)) return id.slice(SEPARATOR.length);
  return id?.split(SEPARATOR)[0] ?? null;
}

/** Names an external instance by its client.id, which the application's own log has, and by its label in the sandbox. */
export function formatClient(id: string): string;
export function formatClient(id: string | null): string | null;
export function formatClient(id: string | null): string | null {
  const label = toProcessLabel(id);
  return id && isExternalInstance(id) ? `${toExternalClientId(id)} (${label})` : label;
}

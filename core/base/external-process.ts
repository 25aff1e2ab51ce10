/**
 * The process IDs of external clients. An instance is `label@run@client.id`. Requests of no known instance, such as those of an admin
 * client or in a log snapshot of 0.4.0, are `@client.id`. Both contain the client.id, by which an export filters them.
 */
const EXTERNAL_PREFIX = /^(?:[A-Z]\d*@\d+)?@/;

/** At this limit, the oldest disconnected client is evicted; if all are connected, a new client is not listed. */
export const EXTERNAL_CLIENTS_MAX = 100;

/** Returns the process ID that stands for a client.id, which is also its label. */
export function createExternalProcessId(clientId: string): string {
  return `@${clientId}`;
}

/** Returns the process ID of the external instance with `label` in run number `run` of the sandbox. */
export function createInstanceId(label: string, run: number, clientId: string): string {
  return `${label}@${run}@${clientId}`;
}

/** Returns whether a process ID stands for an external client. */
export function isExternalProcess(id: string): boolean {
  return EXTERNAL_PREFIX.test(id);
}

/** Returns whether a process ID stands for one external producer or consumer. */
export function isExternalInstance(id: string): boolean {
  return !id.startsWith('@') && isExternalProcess(id);
}

/** Returns the client.id in the process ID of an external client. */
export function toExternalClientId(id: string): string {
  return id.replace(EXTERNAL_PREFIX, '');
}

import type { Task } from '#core/base/task.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { LIST_TOPICS_MAX, listRecordTopics } from '#core/lab-api/records/list-setting.ts';
import { isOmitted, type ListRecord } from '#core/lab-api/records/record-list.ts';
import { recordMessage } from '#core/lab-api/texts/record-messages.ts';
import type { DirectoryLogSource } from '../backends/files/directory-log-source.ts';
import type { StoppedClient } from '../clients/producers/process-manager.ts';

/**
 * Gives a log snapshot's clients the records that it has of their lists. Each continues with the first of them that it had not
 * committed, and one without any gets the default pattern.
 * @throws {LabError} If a list is damaged.
 */
export async function addLists(
  clients: readonly StoppedClient[],
  { archive }: DirectoryLogSource,
  task: Task,
): Promise<StoppedClient[]> {
  const files = new Map<string, readonly (ListRecord | null)[]>();
  const completed: StoppedClient[] = [];
  for (const client of clients) {
    const { list, recordTopics, ...settings } = client.settings;
    if (list === undefined) {
      completed.push(client);
      continue;
    }
    const lines = files.get(list.id) ?? (await archive?.readList(list.id, task)) ?? [];
    files.set(list.id, lines);
    const stored = lines.map((record) => (record && isOmitted(record) ? null : record));
    const records = stored.filter((record) => record !== null);
    const topics = listRecordTopics(records);
    if (topics.length > LIST_TOPICS_MAX) throw labError('BAD_INPUT', recordMessage('records.corrupt'));
    const listPosition = stored.slice(0, client.listPosition).filter(Boolean).length;
    const kept = { list: { ...list, count: records.length, topics }, recordTopics, template: undefined };
    completed.push(
      records.length > 0 ? { settings: { ...settings, ...kept }, records, listPosition } : { settings },
    );
  }
  return completed;
}

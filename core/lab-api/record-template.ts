import type { ProducerSettings, RecordName, RecordTemplate } from './views/lab-views.ts';

/** What a producer of the sandbox sends until it is given other records. */
export const DEFAULT_TEMPLATE: RecordTemplate = { key: '{x}-{n}', value: 'item-{n}', headers: [] };

/** Returns the topics that a producer's pattern or list names. Its other records go to its own topic. */
export function listNamedTopics({
  template,
  list,
}: Pick<ProducerSettings, 'template' | 'list'>): readonly string[] {
  return list?.topics ?? (template?.topic === undefined ? [] : [template.topic]);
}

/** Returns a text that is equal for patterns with the same contents, wherever they are sent. */
export function toPatternKey(template: RecordTemplate | undefined): string {
  return JSON.stringify([template?.key, template?.value, template?.headers]);
}

/** Returns true if a producer has a list, or a pattern other than the default one. */
export function hasOwnRecords({ template, list }: Pick<ProducerSettings, 'template' | 'list'>): boolean {
  return list !== undefined || toPatternKey(template ?? DEFAULT_TEMPLATE) !== toPatternKey(DEFAULT_TEMPLATE);
}

/** Replaces every `{x}` and `{n}` in a text of a record template. */
export function fillPlaceholders(text: string, { letter, number }: RecordName): string {
  return text.replaceAll('{x}', letter).replaceAll('{n}', String(number));
}

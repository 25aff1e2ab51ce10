import type { Changes } from '../../experiment/experiment.ts';

/** Returns each change in no particular language, such as "acks=1 (A)". A setting that is removed is `null`, as in the log of a Kafka client. */
export function listChanges({
  settings,
  transactionVersion,
  partitions,
  omitted,
}: Changes): readonly string[] {
  return [
    transactionVersion === undefined ? [] : `TV${transactionVersion}`,
    settings.map(({ process, key, value }) => `${key}=${value} (${process})`),
    partitions ? `partitions=${partitions.count} (${partitions.topic})` : [],
    omitted ? `−${omitted.call.split('.').at(-1)}${omitted.process ? ` (${omitted.process})` : ''}` : [],
  ].flat();
}

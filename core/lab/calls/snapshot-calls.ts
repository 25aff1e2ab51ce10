import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { Lab } from '../lab.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** @throws {LabError} If the host cannot read or write archives. */
export function requireSnapshots({ snapshots }: Lab): NonNullable<Lab['snapshots']> {
  if (snapshots !== undefined) return snapshots;
  throw labError('SNAPSHOTS_UNAVAILABLE', labMessage('lab.snapshotsUnavailable'));
}

/** Returns the handlers of the calls that export, transfer and open log snapshots. */
export function createSnapshotCalls(lab: Lab): NamespaceHandlers<'snapshots'> {
  const getService = () => requireSnapshots(lab);
  return {
    'snapshots.plan': ({ source, ...selection }) => getService().plan(selection, source),
    'snapshots.export': ({ path, scenario, story, source, format, redact, ...selection }, control) =>
      getService().export(selection, { path, control, scenario, story, source, format, redact }),
    'snapshots.save': ({ path, ...part }, control) => getService().save(part, { path, control }),
    'snapshots.downloadChunk': ({ download, position }) => getService().transfers.fetch(download, position),
    'snapshots.releaseTransfer': ({ download }) => getService().transfers.drop(download),
    'snapshots.startUpload': (file) => ({ upload: getService().transfers.startUpload(file) }),
    'snapshots.uploadChunk': ({ upload, position, base64 }) => ({
      receivedBytes: getService().transfers.appendChunk(upload, position, Buffer.from(base64, 'base64')),
    }),
    'snapshots.open': (input, control) => {
      const open = () => getService().open({ ...input, control });
      return input.path === null ? open() : lab.recentPaths.track(input.path, open);
    },
  };
}

import { labError } from '#core/lab-api/lab-error.ts';
import type { Lab } from '../lab.ts';
import { compareSnapshotRefs } from '../snapshots/snapshot-refs.ts';
import type { SnapshotService } from '../snapshots/snapshot-service.ts';
import type { NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers of the calls that export, transfer, open and compare log snapshots. */
export function createSnapshotCalls(lab: Lab): NamespaceHandlers<'evidence'> {
  const getService = (): SnapshotService => {
    if (lab.snapshots === undefined)
      throw labError('NO_DESK', 'This lab was started without a place for files.');
    return lab.snapshots;
  };
  return {
    'evidence.plan': ({ path, ...selection }) => getService().plan(selection, path),
    'evidence.export': ({ path, job, scenario, ...selection }) =>
      getService().export(selection, { path, job, scenario }),
    'evidence.save': ({ path, job, ...part }) => getService().save(part, { path, job }),
    'evidence.cancel': ({ job }) => ({ wasRunning: getService().jobs.cancel(job) }),
    'evidence.fetch': ({ download, position }) => getService().transfers.fetch(download, position),
    'evidence.fetched': ({ download }) => {
      getService().transfers.drop(download);
      return null;
    },
    'evidence.receive': (file) => ({ upload: getService().transfers.startUpload(file) }),
    'evidence.receivePiece': ({ upload, position, base64 }) => ({
      receivedBytes: getService().transfers.appendChunk(upload, position, Buffer.from(base64, 'base64')),
    }),
    'evidence.open': (input) => getService().open(input),
    'evidence.packs': () => getService().listArchives(),
    'evidence.close': ({ pack }) => {
      getService().closeArchive(pack);
      return null;
    },
    'evidence.timeline': ({ pack, sinceSeq }) => getService().getArchive(pack).readTimelinePage(sinceSeq),
    'evidence.frameBytes': ({ pack, frame, side }) =>
      getService().getArchive(pack).readFrameBytes(frame, side),
    'evidence.compare': (input) => compareSnapshotRefs(lab, getService(), input),
  };
}

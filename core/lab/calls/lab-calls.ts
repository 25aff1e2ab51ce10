import { requireNonNull } from '#core/base/assert.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { CAPABILITIES, type LabView, type SourceStateView } from '#core/lab-api/views/lab-views.ts';
import { WINDOW_SETTINGS } from '#core/lab-api/window-settings.ts';
import { type BrokerControl, requireCapability } from '../cluster/cluster.ts';
import { measureDiskUsage } from '../commands/disk-usage.ts';
import { startAfresh } from '../commands/start-afresh.ts';
import type { Lab } from '../lab.ts';
import { listConnections } from './connection-calls.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import type { SourceAccess, SourceQueries } from './source-queries.ts';

/** The Apache Kafka version whose behaviour the broker implements. */
const KAFKA_VERSION = '4.3.1';
const WINDOW_SETTINGS_KEY = 'windowSettings';

/** The queries that describe a source as a whole. */
export const STATE_QUERIES: SourceQueries<'lab' | 'source'> = {
  'source.describe': describeSource,
  'lab.ownership': async (_, { getSource }) =>
    (await getSource()).state?.describeOwnership() ?? { topics: [], transactionalIds: [] },
};

/** Returns the handlers of the `lab.*` and `broker.*` calls. */
export function createLabCalls(lab: Lab): NamespaceHandlers<'lab' | 'broker'> {
  const requireControl = (): BrokerControl => requireCapability(lab.cluster, 'control');
  return {
    'broker.stop': (broker) => requireControl().stop('clean', broker?.nodeId),
    'broker.crash': (broker) => requireControl().stop('crash', broker?.nodeId),
    'broker.start': (broker) => requireControl().start(broker?.nodeId),
    'broker.pause': ({ nodeId }) => requireControl().pause(nodeId),
    'broker.resume': ({ nodeId }) => requireControl().resume(nodeId),
    'lab.describe': () => toLabView(lab),
    'lab.diskUsage': () => measureDiskUsage(lab),
    'lab.reset': (options) => lab.resets.enqueue(() => lab.reset(options)),
    'lab.startAfresh': ({ confirmed }) => lab.resets.enqueue(() => startAfresh(lab, confirmed)),
    'lab.setBrokerCount': ({ brokerCount, discardsRun }) => {
      if (lab.copy) throw labError('ILLEGAL_STATE', labMessage('lab.copy.oneBroker'), 'hint.discardCopy');
      requireControl();
      return requireRestart(lab)(brokerCount, discardsRun);
    },
    'lab.updateWindowSettings': (changes) => {
      lab.state.write(WINDOW_SETTINGS_KEY, {
        ...readWindowSettings(lab),
        ...changes,
      });
    },
    'lab.setTransactionVersion': ({ transactionVersion }) => {
      requireControl().setTransactionVersion(transactionVersion);
      return toLabView(lab);
    },
  };
}

/** Returns the function that replaces the lab. @throws {LabError} While a run is in progress. */
export function requireRestart(lab: Lab): NonNullable<Lab['restart']> {
  // The new lab would not continue a run.
  lab.scenarios.assertIdle();
  return requireNonNull(lab.restart, "the host's restart function");
}

async function describeSource(
  { at: wanted }: SourceRef,
  { getSource }: SourceAccess,
): Promise<SourceStateView> {
  const recording = await (await getSource({})).readRecording();
  const firstSeq = (recording?.excerpts[0] ?? recording)?.history.first ?? 0;
  const position = wanted === undefined ? undefined : Math.max(wanted, firstSeq);
  const { cluster, lab, state, at, stoppedAtMs } = await getSource({ at: position });
  const history = state?.history;
  const present = cluster?.control?.brokers() ?? [];
  const brokers = present.map((broker) => {
    if (at === PRESENT) return broker;
    return {
      ...broker,
      state: history?.brokers.states.get(present.length > 1 ? broker.nodeId : undefined, at) ?? 'running',
    };
  });
  const states = brokers.map((broker) => broker.state);
  return {
    brokers,
    brokerState:
      cluster === undefined ? 'stopped' : states.includes('running') ? 'running' : (states[0] ?? 'running'),
    transactionVersion: state?.metadata.transactionVersion() ?? null,
    atMs: (at === PRESENT && lab ? (stoppedAtMs ?? lab.clock.nowMs()) : history?.timeAt(at)) ?? null,
    // The window still has a lab's timeline items between its excerpts, but their positions cannot be read.
    range: recording && { first: lab ? recording.history.first : firstSeq, last: recording.history.last },
    isTruncated: lab ? !lab.history.isComplete : firstSeq > 0,
  };
}

function toLabView(lab: Lab): LabView {
  const { bootstrap, port, metadata, files, control, logs } = lab.cluster;
  const windowSettings = readWindowSettings(lab);
  // Read these stored values only to validate them, so that a corrupt settings file is reported at start-up.
  listConnections(lab.state);
  lab.recentPaths.list();
  return {
    seq: lab.bus.seq,
    remote: lab.remote.view(),
    remoteLeftovers: lab.remote.leftovers,
    keptRemoteTopic: lab.remote.keptTopic,
    namePrefix: lab.workspaces.namePrefix,
    capabilities: CAPABILITIES.filter((name) => lab.cluster[name] !== undefined),
    startedAtMs: lab.startedAtMs,
    nowMs: lab.clock.nowMs(),
    brokers: control?.brokers() ?? [],
    broker: { state: control?.state() ?? 'running', port },
    bootstrap,
    clusterId: metadata.clusterId(),
    dataDirectory: lab.directory,
    logDirectory: files === undefined || logs.path === lab.directory ? null : logs.path,
    siblingDirectory: lab.siblingDirectory,
    dataFallback: lab.dataFallback,
    brokerFallback: lab.brokerFallback,
    portFallback: lab.portFallback,
    savesRuns: lab.savedRuns !== undefined,
    snapshotCopy: lab.copy?.view ?? null,
    storageFailure: control?.storageFailure() ?? null,
    removals: lab.removals.list(),
    corruptSettings: lab.state.corruption,
    windowSettings,
    kafkaVersion: KAFKA_VERSION,
    profile: lab.cluster.profile,
    transactionVersion: metadata.transactionVersion(),
    exposedAddresses: lab.cluster.control?.exposedAddresses() ?? [],
    launchSourceId: lab.launchTarget,
  };
}

/** Returns the settings that the window has saved in the data folder. */
export function readWindowSettings({ state }: Lab): LabView['windowSettings'] {
  return state.read(WINDOW_SETTINGS_KEY, WINDOW_SETTINGS) ?? {};
}

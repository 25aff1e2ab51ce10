import { requireNonNull } from '#core/base/assert.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import { CAPABILITIES, type LabView, type SourceStateView } from '#core/lab-api/views/lab-views.ts';
import { WINDOW_SETTINGS } from '#core/lab-api/window-settings.ts';
import { type BrokerControl, requireCapability } from '../cluster/cluster.ts';
import type { Lab } from '../lab.ts';
import { listConnections } from './connection-calls.ts';
import { type NamespaceHandlers, requirePresentLab } from './handler-support.ts';

/** The Apache Kafka version whose behaviour the broker implements. */
const KAFKA_VERSION = '4.3.1';
const WINDOW_SETTINGS_KEY = 'windowSettings';

/** Returns the handlers of the `lab.*`, `source.*` and `broker.*` calls. */
export function createLabCalls(lab: Lab): NamespaceHandlers<'lab' | 'source' | 'broker'> {
  const requireControl = (): BrokerControl => requireCapability(lab.cluster, 'control');
  return {
    'source.describe': (ref) => describeSource(lab, ref),
    'broker.stop': (broker) => requireControl().stop('clean', broker?.nodeId),
    'broker.crash': (broker) => requireControl().stop('crash', broker?.nodeId),
    'broker.start': (broker) => requireControl().start(broker?.nodeId),
    'broker.pause': ({ nodeId }) => requireControl().pause(nodeId),
    'broker.resume': ({ nodeId }) => requireControl().resume(nodeId),
    'lab.describe': () => toLabView(lab),
    'lab.ownership': (ref) => requirePresentLab(lab, ref).workspaces.describe(),
    'lab.reset': (options) => lab.reset(options),
    'lab.setBrokerCount': ({ brokerCount }) => {
      // The new lab would not continue a run.
      lab.scenarios.assertIdle();
      lab.experiments.assertIdle();
      requireControl();
      return requireNonNull(lab.restart, "the host's restart function")(brokerCount);
    },
    'lab.updateWindowSettings': (changes) => {
      lab.state.write(WINDOW_SETTINGS_KEY, {
        ...lab.state.read(WINDOW_SETTINGS_KEY, WINDOW_SETTINGS),
        ...changes,
      });
    },
    'lab.setTransactionVersion': ({ transactionVersion }) => {
      requireControl().setTransactionVersion(transactionVersion);
      return toLabView(lab);
    },
  };
}

async function describeSource(lab: Lab, ref: SourceRef): Promise<SourceStateView> {
  const { cluster, stoppedAtMs } = await lab.getSource(ref);
  return {
    brokers: cluster?.control?.brokers() ?? [],
    brokerState: cluster === undefined ? 'stopped' : (cluster.control?.state() ?? 'running'),
    transactionVersion: (cluster ?? lab.cluster).metadata.transactionVersion(),
    atMs: stoppedAtMs ?? lab.clock.nowMs(),
    range: null,
  };
}

function toLabView(lab: Lab): LabView {
  const { bootstrap, port, metadata, files, control, logs } = lab.cluster;
  const windowSettings = lab.state.read(WINDOW_SETTINGS_KEY, WINDOW_SETTINGS) ?? {};
  // Read these stored values only to validate them, so that a corrupt settings file is reported at start-up.
  listConnections(lab.state);
  lab.recentPaths.list();
  return {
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
    dataFallback: lab.dataFallback,
    brokerFallback: lab.brokerFallback,
    storageFailure: control?.storageFailure() ?? null,
    corruptSettings: lab.state.corruption,
    windowSettings,
    kafkaVersion: KAFKA_VERSION,
    transactionVersion: metadata.transactionVersion(),
    hasSignals: lab.processes.pauseMethod === 'signal',
    exposedAddresses: lab.cluster.control?.exposedAddresses() ?? [],
    launchSourceId: lab.launchTarget,
  };
}

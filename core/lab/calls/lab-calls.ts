import type { LabView } from '#core/lab-api/views.ts';
import { WINDOW_SETTINGS } from '#core/lab-api/window-settings.ts';
import type { Lab } from '../lab.ts';
import type { CallsOf } from './calls-of.ts';

/** The version of Apache Kafka whose behaviour the broker has. */
const KAFKA_VERSION = '4.3.1';
const WINDOW_SETTINGS_KEY = 'windowSettings';

export function labCalls(lab: Lab): CallsOf<'lab'> {
  return {
    'lab.describe': () => labView(lab),
    'lab.ownership': () => lab.workspaces.describe(),
    'lab.reset': async (options) => {
      await lab.reset(options);
      return null;
    },
    'lab.updateWindowSettings': (changes) => {
      lab.state.write(WINDOW_SETTINGS_KEY, {
        ...lab.state.read(WINDOW_SETTINGS_KEY, WINDOW_SETTINGS),
        ...changes,
      });
      return null;
    },
    'lab.setTransactionVersion': ({ transactionVersion }) => {
      lab.scenarios.demandIdle();
      lab.transactionVersion = transactionVersion;
      return labView(lab);
    },
  };
}

function labView(lab: Lab): LabView {
  return {
    startedAtMs: lab.startedAtMs,
    nowMs: lab.clock.nowMs(),
    broker: { state: lab.isStopped ? 'stopped' : 'running', port: lab.broker.port, reason: null },
    bootstrap: lab.bootstrap,
    clusterId: lab.broker.clusterId,
    dataDirectory: lab.directory,
    dataFallback: lab.dataFallback,
    windowSettings: lab.state.read(WINDOW_SETTINGS_KEY, WINDOW_SETTINGS) ?? {},
    kafkaVersion: KAFKA_VERSION,
    transactionVersion: lab.transactionVersion,
    hasSignals: lab.freezesBy === 'signal',
    hasUnknownSettings: lab.broker.warnings.length > 0,
    given: lab.given,
  };
}

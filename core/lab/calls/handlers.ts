import type { LabHandlers } from '#core/lab-api/contract.ts';
import type { Lab } from '../lab.ts';
import { createAppCalls } from './app-calls.ts';
import { createChallengeCalls } from './challenge-calls.ts';
import { CLIENT_QUERIES, createClientCalls } from './client-calls.ts';
import { createCompareCalls } from './compare-calls.ts';
import { createConfigCalls } from './config-calls.ts';
import { createConnectionCalls } from './connection-calls.ts';
import { DIAGRAM_QUERIES } from './diagram-calls.ts';
import { createDoctorCalls, DOCTOR_QUERIES } from './doctor-calls.ts';
import { createExperimentCalls, EXPERIMENT_QUERIES } from './experiment-calls.ts';
import { createFaultCalls, FAULT_QUERIES } from './fault-calls.ts';
import { GROUP_QUERIES } from './group-calls.ts';
import { createLabCalls, STATE_QUERIES } from './lab-calls.ts';
import { LANE_QUERIES } from './lane-calls.ts';
import { createOpenedCalls, LOG_QUERIES } from './log-calls.ts';
import { createProducerCalls, PRODUCER_QUERIES } from './producer-calls.ts';
import { recordCalls } from './record-calls.ts';
import { createRemoteCalls } from './remote-calls.ts';
import { REQUEST_QUERIES } from './request-calls.ts';
import { createRunCalls } from './run-calls.ts';
import { createSandboxCalls, TOPIC_QUERIES } from './sandbox-calls.ts';
import { createSnapshotCalls } from './snapshot-calls.ts';
import { bindSourceQueries, type SourceQueries } from './source-queries.ts';
import { STORY_QUERIES } from './story-calls.ts';
import { createTransactionCalls, TRANSACTION_QUERIES } from './transaction-calls.ts';
import { createVerifyCalls, VERIFY_QUERIES } from './verify-calls.ts';

const SOURCE_QUERIES: SourceQueries = {
  ...CLIENT_QUERIES,
  ...DIAGRAM_QUERIES,
  ...DOCTOR_QUERIES,
  ...EXPERIMENT_QUERIES,
  ...FAULT_QUERIES,
  ...GROUP_QUERIES,
  ...LANE_QUERIES,
  ...LOG_QUERIES,
  ...PRODUCER_QUERIES,
  ...REQUEST_QUERIES,
  ...STATE_QUERIES,
  ...STORY_QUERIES,
  ...TOPIC_QUERIES,
  ...TRANSACTION_QUERIES,
  ...VERIFY_QUERIES,
};

/** Returns the handlers of all lab API calls. */
export function createLabHandlers(lab: Lab): LabHandlers {
  return recordCalls(lab, {
    ...bindSourceQueries(lab, SOURCE_QUERIES),
    ...createAppCalls(lab),
    ...createLabCalls(lab),
    ...createRemoteCalls(lab),
    ...createFaultCalls(lab),
    ...createRunCalls(lab),
    ...createChallengeCalls(lab),
    ...createCompareCalls(lab),
    ...createExperimentCalls(lab),
    ...createProducerCalls(lab),
    ...createSandboxCalls(lab),
    ...createClientCalls(lab),
    ...createOpenedCalls(lab),
    ...createTransactionCalls(lab),
    ...createSnapshotCalls(lab),
    ...createDoctorCalls(lab),
    ...createVerifyCalls(lab),
    ...createConnectionCalls(lab.state),
    ...createConfigCalls(lab.coordinatorStates),
  });
}

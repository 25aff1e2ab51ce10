import type { LabHandlers } from '#core/lab-api/contract.ts';
import type { Lab } from '../lab.ts';
import { createAppCalls } from './app-calls.ts';
import { createChallengeCalls } from './challenge-calls.ts';
import { createClientCalls } from './client-calls.ts';
import { createConfigCalls } from './config-calls.ts';
import { createConnectionCalls } from './connection-calls.ts';
import { createDiagramCalls } from './diagram-calls.ts';
import { createDoctorCalls } from './doctor-calls.ts';
import { createFaultCalls } from './fault-calls.ts';
import { createGroupCalls } from './group-calls.ts';
import { createLabCalls } from './lab-calls.ts';
import { createLaneCalls } from './lane-calls.ts';
import { createLogCalls, createOpenedCalls } from './log-calls.ts';
import { createProducerCalls } from './producer-calls.ts';
import { createRemoteCalls } from './remote-calls.ts';
import { createRequestCalls } from './request-calls.ts';
import { createRunCalls } from './run-calls.ts';
import { createSandboxCalls } from './sandbox-calls.ts';
import { createSnapshotCalls } from './snapshot-calls.ts';
import { createStoryCalls } from './story-calls.ts';
import { createTransactionCalls } from './transaction-calls.ts';
import { createVerifyCalls } from './verify-calls.ts';

/** Returns the handlers of all lab API calls. */
export function createLabHandlers(lab: Lab): LabHandlers {
  return {
    ...createAppCalls(lab),
    ...createLabCalls(lab),
    ...createRemoteCalls(lab),
    ...createFaultCalls(lab),
    ...createRunCalls(lab),
    ...createChallengeCalls(lab),
    ...createProducerCalls(lab),
    ...createSandboxCalls(lab),
    ...createClientCalls(lab),
    ...createLogCalls(lab),
    ...createOpenedCalls(lab),
    ...createLaneCalls(lab),
    ...createTransactionCalls(lab),
    ...createGroupCalls(lab),
    ...createRequestCalls(lab),
    ...createSnapshotCalls(lab),
    ...createDiagramCalls(lab),
    ...createStoryCalls(lab),
    ...createDoctorCalls(lab),
    ...createVerifyCalls(lab),
    ...createConnectionCalls(lab.state),
    ...createConfigCalls(),
  };
}

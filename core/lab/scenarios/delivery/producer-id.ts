import type { LabProcess } from '../../producers/lab-process.ts';
import type { JournalFrame, ScenarioContext } from '../runner/scenario-context.ts';

/** Waits for a successful InitProducerId exchange after `mark`. A non-transactional producer sends it before its first batch. */
export function waitForProducerId(
  context: ScenarioContext,
  mark: number,
  { clientId }: LabProcess,
): Promise<JournalFrame> {
  return context.eventually(
    () => context.frames(mark, { clientId, api: 'InitProducerId' }).find(({ errorCode }) => errorCode === 0),
    `${clientId} did not receive a producer ID.`,
  );
}

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import { exerciseSource } from '../../../../support/lab/exercise-source.ts';
import { startLabWithClient } from '../../../../support/lab/running-lab.ts';

let running: RunningLab;
let client: LabClient;
beforeAll(async () => {
  ({ running, client } = await startLabWithClient());
});
afterAll(() => running.stop());

describe('an intact log directory', () => {
  it('responds to every call that a source supports', async () => {
    const { id, path } = await client.call('opened.openSample', null);
    await client.call('opened.close', { id });
    const { openFailure, failures, exports } = await exerciseSource(client, path);
    expect(openFailure).toBeNull();
    // A transactional ID's current epoch need not have any records.
    expect(failures.filter(({ failure }) => failure.code !== 'NO_SUCH_TRANSACTION')).toEqual([]);
    expect(new Set(exports.map(({ name }) => name.split('.')[1]))).toEqual(
      new Set(['fence', 'zip', 'log', 'csv', 'json']),
    );
  });
});

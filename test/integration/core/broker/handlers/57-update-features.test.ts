import { afterEach, beforeEach, expect, test } from 'vitest';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import { UpdateFeatures } from '#core/protocol/messages/57-update-features.ts';
import type { TestClient } from '../../../../support/broker/broker-harness.ts';
import { BrokerHarness } from '../../../../support/broker/broker-harness.ts';

const FAILED = 'The update failed for all features since the following feature had an error:';
const UPGRADE = 1;
const SAFE_DOWNGRADE = 2;

let harness: BrokerHarness;
let client: TestClient;
beforeEach(async () => {
  harness = await BrokerHarness.start();
  client = await harness.connect();
});
afterEach(() => harness.end());

function update(feature: string, maxVersionLevel: number, upgradeType = UPGRADE) {
  return { feature, maxVersionLevel, upgradeType };
}

function updateFeatures(featureUpdates: ReturnType<typeof update>[], validateOnly = false) {
  return client.request(UpdateFeatures, 2, { featureUpdates, validateOnly });
}

async function fetchFinalizedFeatures() {
  const software = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };
  const { finalizedFeatures, finalizedFeaturesEpoch } = await client.request(ApiVersions, 4, software);
  const levels = Object.fromEntries(
    finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel]),
  );
  return { levels, epoch: finalizedFeaturesEpoch };
}

test('downgrades and upgrades transaction.version at runtime and persists the level', async () => {
  const before = await fetchFinalizedFeatures();
  expect(before.levels['transaction.version']).toBe(2);
  expect(await updateFeatures([update('transaction.version', 1, SAFE_DOWNGRADE)])).toMatchObject({
    errorCode: 0,
  });
  expect(harness.broker.transactionVersion).toBe(1);
  expect((await fetchFinalizedFeatures()).epoch).toBe(before.epoch + 1);
  await harness.restart();
  client = await harness.connect();
  expect(harness.broker.transactionVersion).toBe(1);
  await updateFeatures([update('transaction.version', 2)]);
  expect((await fetchFinalizedFeatures()).levels['transaction.version']).toBe(2);
});

test('omits features at level 0 from ApiVersions', async () => {
  await updateFeatures([
    update('transaction.version', 0, SAFE_DOWNGRADE),
    update('group.version', 0, SAFE_DOWNGRADE),
  ]);
  const { levels } = await fetchFinalizedFeatures();
  expect(levels).not.toHaveProperty('transaction.version');
  expect(levels).not.toHaveProperty('group.version');
});

test('changes nothing with validateOnly or an unchanged level', async () => {
  const before = await fetchFinalizedFeatures();
  await updateFeatures([update('transaction.version', 1, SAFE_DOWNGRADE)], true);
  await updateFeatures([update('transaction.version', 2)]);
  expect(await fetchFinalizedFeatures()).toEqual(before);
});

test.each([
  [
    update('transaction.version', 1),
    "Invalid update version 1 for feature transaction.version. Can't downgrade the version of this feature without " +
      'setting the upgrade type to either safe or unsafe downgrade.',
  ],
  [
    update('transaction.version', 3),
    'Invalid update version 3 for feature transaction.version. Local controller 1 only supports versions 0-2',
  ],
  [
    update('transaction.version', -1),
    'Invalid update version -1 for feature transaction.version. A feature version cannot be less than 0.',
  ],
  [
    update('transaction.version', 1, 9),
    'Invalid update version 1 for feature transaction.version. The controller does not support the given upgrade type.',
  ],
  [
    update('bogus', 1),
    'Invalid update version 1 for feature bogus. Local controller 1 does not support this feature.',
  ],
  [
    update('metadata.version', 20, SAFE_DOWNGRADE),
    'Unsupported metadata.version downgrade from 30 to 20. Refusing to perform the requested downgrade because it ' +
      'might delete metadata information.',
  ],
])("rejects the whole request with Kafka's message for %j", async (wrong, message) => {
  const response = await updateFeatures([update('transaction.version', 0, SAFE_DOWNGRADE), wrong]);
  expect(response).toMatchObject({ errorCode: 95, errorMessage: `${FAILED} ${message}` });
  expect(harness.broker.transactionVersion).toBe(2);
});

test('returns per-feature results before v2 and rejects downgrades in v0', async () => {
  const v1 = { featureUpdates: [update('transaction.version', 1, SAFE_DOWNGRADE)] };
  expect(await client.request(UpdateFeatures, 1, v1)).toMatchObject({
    errorCode: 0,
    results: [{ feature: 'transaction.version', errorCode: 0, errorMessage: 'NONE' }],
  });
  const v0 = {
    featureUpdates: [{ feature: 'transaction.version', maxVersionLevel: 0, allowDowngrade: true }],
  };
  expect(await client.request(UpdateFeatures, 0, v0)).toMatchObject({ errorCode: 95 });
});

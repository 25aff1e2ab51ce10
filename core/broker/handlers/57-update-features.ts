/**
 * UpdateFeatures (57), v0 to v2: updates finalized feature levels such as transaction.version and group.version. If any
 * update is invalid, none is applied and the error names the first invalid one. A transaction.version change applies
 * immediately.
 *
 * v0 and v1 return a result per feature. As in Kafka 4.3, v0 cannot downgrade. The share group and Streams group
 * features are not supported. metadata.version has no effect.
 */
import { errorCode } from '#core/protocol/errors.ts';
import { UpdateFeatures } from '#core/protocol/messages/57-update-features.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import type { FeatureUpdate } from '../settings/finalized-features.ts';

const PER_FEATURE_RESULTS_UNTIL = 1;

export const updateFeatures = defineHandler(UpdateFeatures, handle);

function handle(
  { featureUpdates, validateOnly }: RequestData<typeof UpdateFeatures>,
  { version, services }: RequestContext,
): EncodableResponse<typeof UpdateFeatures> {
  const updates: FeatureUpdate[] = featureUpdates.map(({ feature, maxVersionLevel, upgradeType }) => ({
    feature,
    level: maxVersionLevel,
    upgradeType,
  }));
  const message = services.features.validateUpdates(updates);
  if (message !== undefined) {
    const reason = 'The update failed for all features since the following feature had an error:';
    return {
      errorCode: errorCode('INVALID_UPDATE_VERSION'),
      errorMessage: `${reason} ${message}`,
      results: [],
    };
  }
  if (!validateOnly) services.features.update(updates);
  return {
    errorCode: 0,
    errorMessage: null,
    results:
      version > PER_FEATURE_RESULTS_UNTIL
        ? []
        : updates.map(({ feature }) => ({ feature, errorCode: 0, errorMessage: 'NONE' })),
  };
}

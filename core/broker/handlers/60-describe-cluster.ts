/**
 * DescribeCluster (60), v0 to v2: describes this broker. There is no separate controller, so only the broker endpoint
 * type is supported.
 */
import { errorCode } from '#core/protocol/errors.ts';
import { DescribeCluster } from '#core/protocol/messages/60-describe-cluster.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { AUTHORIZED_OPERATIONS_OMITTED, CLUSTER_OPERATIONS } from '../security/authorized-operations.ts';

const BROKER_ENDPOINT = 1;
const CONTROLLER_ENDPOINT = 2;

export const describeCluster = defineHandler(DescribeCluster, handle);

function handle(
  { endpointType, includeClusterAuthorizedOperations }: RequestData<typeof DescribeCluster>,
  { services, advertised: { host, port } }: RequestContext,
): EncodableResponse<typeof DescribeCluster> {
  if (endpointType !== BROKER_ENDPOINT) return toErrorResponse(endpointType);
  const { nodeId } = services;
  return {
    errorCode: 0,
    clusterId: services.clusterId,
    controllerId: nodeId,
    brokers: [{ brokerId: nodeId, host, port }],
    clusterAuthorizedOperations: includeClusterAuthorizedOperations
      ? CLUSTER_OPERATIONS
      : AUTHORIZED_OPERATIONS_OMITTED,
  };
}

function toErrorResponse(endpointType: number): EncodableResponse<typeof DescribeCluster> {
  const isKnown = endpointType === CONTROLLER_ENDPOINT;
  return {
    errorCode: errorCode(isKnown ? 'MISMATCHED_ENDPOINT_TYPE' : 'UNSUPPORTED_ENDPOINT_TYPE'),
    errorMessage: isKnown
      ? 'The request was sent to an endpoint of type BROKER, but we wanted an endpoint of type CONTROLLER'
      : `Unsupported endpoint type ${endpointType}`,
    clusterId: '',
    brokers: [],
  };
}

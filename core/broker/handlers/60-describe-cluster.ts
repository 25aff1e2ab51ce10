/**
 * DescribeCluster (60), v0 to v2: lists the brokers. The controller has no listener, so only the broker endpoint
 * type is supported.
 */

import { errorCode } from '#core/protocol/errors.ts';
import { DescribeCluster } from '#core/protocol/messages/60-describe-cluster.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { listEndpoints } from '../metadata/broker-endpoints.ts';
import { AUTHORIZED_OPERATIONS_OMITTED, CLUSTER_OPERATIONS } from '../security/authorized-operations.ts';

const BROKER_ENDPOINT = 1;
const CONTROLLER_ENDPOINT = 2;

export const describeCluster = defineHandler(DescribeCluster, handle);

function handle(
  {
    endpointType,
    includeClusterAuthorizedOperations,
    includeFencedBrokers,
  }: RequestData<typeof DescribeCluster>,
  context: RequestContext,
): EncodableResponse<typeof DescribeCluster> {
  if (endpointType !== BROKER_ENDPOINT) return toErrorResponse(endpointType);
  const { nodeId, clusterId, metadata } = context.services;
  const listed = metadata.nodeIds.filter((id) => includeFencedBrokers || metadata.isAlive(id));
  return {
    errorCode: 0,
    clusterId,
    controllerId: nodeId,
    brokers: listEndpoints(context, listed).map(({ nodeId: brokerId, host, port }) => ({
      brokerId,
      host,
      port,
      isFenced: !metadata.isAlive(brokerId),
    })),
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

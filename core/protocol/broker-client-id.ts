/** Returns the client ID of a broker's requests to other brokers, such as `broker-2-fetcher`. */
export function formatBrokerClientId(nodeId: number, purpose: string): string {
  return `broker-${nodeId}-${purpose}`;
}

/** Returns whether a client ID has the format of `formatBrokerClientId`. */
export function isBrokerClientId(clientId: string | null): boolean {
  return clientId !== null && /^broker-\d+-/.test(clientId);
}

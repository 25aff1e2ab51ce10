/** Returns true for the client ID of a request from another broker, such as `broker-2-fetcher`. */
export function isBrokerClientId(clientId: string | null): boolean {
  return clientId !== null && /^broker-\d+-/.test(clientId);
}

/** Parses a port number from 0 to 65535. Returns NaN if it is invalid. */
export function parsePort(text: string): number {
  const port = Number(text);
  return /^[0-9]{1,5}$/.test(text) && port <= 65_535 ? port : Number.NaN;
}

import { isIP, type Socket } from 'node:net';
import { checkServerIdentity, connect, type TLSSocket } from 'node:tls';
import { TlsError, type TlsSettings } from '#core/base/network.ts';

/** Alerts about the client certificate, as OpenSSL and BoringSSL spell them in error codes and messages. */
const CERTIFICATE_ALERT =
  /(?:alert|tlsv1)[ _]((?:bad|unsupported)[ _]certificate|certificate[ _][a-z]+|unknown[ _]ca)/i;

/** Starts a TLS handshake on a connected socket. The broker's certificate chain is always verified. */
export function startTls(
  socket: Socket,
  host: string,
  { verifiesHostName, ...stores }: TlsSettings,
): TLSSocket {
  return connect({
    ...stores,
    socket,
    host,
    // SNI does not allow IP addresses.
    ...(isIP(host) === 0 && { servername: host }),
    // Explicit, so that NODE_TLS_REJECT_UNAUTHORIZED cannot turn it off.
    rejectUnauthorized: true,
    // Java accepts any certificate in the trust store as an anchor, not only a root.
    allowPartialTrustChain: true,
    checkServerIdentity: (name, certificate) =>
      verifiesHostName && checkServerIdentity(name, certificate) !== undefined
        ? new TlsError('hostName', certificate.subjectaltname ?? `CN=${certificate.subject?.CN}`)
        : undefined,
  });
}

/** Classifies an error during the handshake. */
export function toHandshakeError(error: NodeJS.ErrnoException, socket: TLSSocket): TlsError {
  if (error instanceof TlsError) return error;
  const { code = '', message } = error;
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID') return new TlsError('expired', code);
  if (socket.authorizationError) return new TlsError('untrusted', code);
  const isAlert = /alert|unsupported.protocol/i.test(`${code} ${message}`);
  return findCertificateAlert(error) ?? new TlsError(isAlert ? 'tlsFailed' : 'tlsNotEnabled', code);
}

/** Detects a rejected client certificate. In TLS 1.3, the alert arrives after the client has completed its handshake. */
export function findCertificateAlert({ code, message }: NodeJS.ErrnoException): TlsError | undefined {
  const alert = CERTIFICATE_ALERT.exec(`${code} ${message}`)?.[1];
  return alert === undefined
    ? undefined
    : new TlsError('certificateRejected', alert.toLowerCase().replace(' ', '_'));
}

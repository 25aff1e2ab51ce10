import { defineMessages } from '#core/base/message.ts';

/** Reasons why connection settings are invalid or a connection fails. No parameter may contain a secret. */
export const connectionMessage = defineMessages({
  'connection.unreadableFile': '{setting}: cannot read {path}: {reason}',
  'connection.notSmallFile': 'it is not a regular file of at most {mebibytes} MiB',
  'connection.malformedProperties':
    'Line {line} of {path} has a malformed Unicode escape. Write paths with forward slashes or doubled backslashes.',
  'connection.notProperties':
    '{path} has no setting of a Java client. Write one setting per line, such as security.protocol=SASL_SSL.',
  'connection.invalidBootstrap':
    'bootstrap.servers is missing or invalid. Enter a comma-separated list of host:port, such as localhost:9092.',
  'connection.invalidProtocol': 'security.protocol must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.',
  'connection.missingProtocol':
    '{setting} is set but security.protocol is not, so the connection would be unprotected. Set security.protocol.',
  'connection.unsupportedSetting':
    '{setting} is not supported. Set the credentials directly in the Java client settings ssl.truststore.*, ssl.keystore.* and sasl.jaas.config.',
  'connection.missingMechanism':
    'sasl.mechanism is not set, and its default, GSSAPI (Kerberos), is not supported. Set it to PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512.',
  'connection.unsupportedMechanism':
    'SASL mechanism {mechanism} is not supported. Use a listener with PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or mutual TLS.',
  'connection.invalidJaas':
    'sasl.jaas.config is missing or invalid. Expected: LOGIN_MODULE required username="…" password="…";',
  'connection.unsupportedStore':
    '{setting}: {type} stores are not supported. Use PEM, or convert the store: keytool -importkeystore -srckeystore STORE -destkeystore store.p12 -deststoretype PKCS12',
  'connection.unreadableStore':
    '{path} cannot be opened as a PKCS12 store: the password is wrong, or the file has another format. Check {setting}.',
  'connection.noCertificate':
    '{setting} has a missing or malformed certificate. Provide X.509 certificates in PEM or PKCS12 format.',
  'connection.noKey':
    '{setting} contains no private key. A key store needs both the key and its certificate.',
  'connection.unreadableKey':
    'The private key in {setting} cannot be read: the password is wrong or missing, or the key is malformed. Check ssl.key.password.',
  'connection.keyMismatch':
    'No certificate matches the private key in {setting}. Provide the certificate that was issued for this key.',
  'connection.unreachable':
    'Cannot connect to {address}: {reason}. Check the address and that the broker is running.',
  'connection.advertisedUnreachable':
    'Cannot connect to the advertised broker address {address}: {reason}. Check that the broker is running and that its advertised.listeners can be reached from this computer.',
  'connection.clusterUnreachable':
    'Cannot connect to any broker of {bootstrap}. Check the network and that the brokers are running. Fencepost reconnects automatically.',
  'connection.refreshOverdue':
    'A refresh from {bootstrap} has not completed in time. A broker may be unresponsive or the network down. Fencepost keeps trying.',
  'connection.refused': 'connection refused',
  'connection.unknownHost': 'host name not found',
  'connection.timedOut': 'timed out',
  'connection.closed': 'the connection was closed',
  'connection.notKafka': '{address} did not respond with the Kafka protocol. Check the port.',
  'connection.tlsRequired': '{address} requires TLS. Set security.protocol to SSL or SASL_SSL.',
  'connection.tlsNotEnabled':
    '{address} did not complete the TLS handshake; it is probably not a TLS listener. Check the port and security.protocol.',
  'connection.closedBeforeResponse':
    '{address} closed the connection without a response; it may require TLS. Check the port and security.protocol.',
  'connection.closedAfterTls':
    '{address} closed the connection after the TLS handshake; the client certificate may be missing or rejected. Check the key store (ssl.keystore.*).',
  'connection.tlsFailed':
    'TLS handshake with {address} failed ({detail}). Check that the listener supports TLS 1.2 or 1.3, and whether it requires a client certificate.',
  'connection.untrusted':
    'TLS handshake with {address} failed: the broker certificate is not trusted ({detail}). Add its CA certificate to the trust store (ssl.truststore.location).',
  'connection.expired':
    'TLS handshake with {address} failed: the broker certificate has expired or is not yet valid. Renew it, or check the clock of this computer.',
  'connection.hostName':
    'TLS handshake with {address} failed: the host name does not match the broker certificate ({detail}). Connect with a name in the certificate, or disable hostname verification with an empty ssl.endpoint.identification.algorithm.',
  'connection.certificateRequired':
    'TLS handshake with {address} failed: the broker requires a client certificate ({detail}). Configure a key store (ssl.keystore.location).',
  'connection.certificateRejected':
    'TLS handshake with {address} failed: the broker rejected the client certificate ({detail}). Use a valid certificate from a CA that the broker accepts.',
  'connection.notABroker':
    '{address} does not support Metadata requests; it is probably a controller listener. Set bootstrap.servers to a broker listener.',
  'connection.saslRequired':
    '{address} closed the connection at the first request; it probably requires SASL authentication. Set security.protocol to {protocol}, with sasl.mechanism and sasl.jaas.config.',
  'connection.saslNotEnabled': '{address} is not a SASL listener. Check the port and security.protocol.',
  'connection.mechanismNotEnabled':
    'SASL mechanism {mechanism} is not enabled on {address}, which offers {enabled}. Change sasl.mechanism.',
  'connection.invalidCredentials':
    'SASL {mechanism} authentication failed on {address}: invalid credentials. Check the username and password.',
  'connection.invalidScramServer':
    'SASL authentication failed: {address} sent an invalid SCRAM challenge or server signature, so it may be impersonating the broker. Check the address.',
  'connection.readOnly':
    'The {api} request was not sent: it could change the cluster, and the connection is read-only. Enable writing first.',
});

import forge from 'node-forge';

/**
 * Returns the certificates and decrypted private keys of a PKCS12 store as PEM. Node's own `pfx` option cannot load a
 * trust store, or the RC2 encryption of older keytool versions.
 * @throws {Error} If the password is wrong or the store is malformed.
 */
export function convertPkcs12ToPem(bytes: Buffer, password: string): string {
  const store = forge.pkcs12.pkcs12FromAsn1(forge.asn1.fromDer(bytes.toString('latin1')), password);
  return store.safeContents.flatMap(({ safeBags }) => safeBags.map(encodeBag)).join('');
}

function encodeBag({ type, key, cert, asn1 }: forge.pkcs12.Bag): string {
  if (key) return forge.pki.privateKeyToPem(key);
  if (cert) return forge.pki.certificateToPem(cert);
  // node-forge decodes only RSA. It returns other keys and certificates, such as EC, as ASN.1.
  const label = type === forge.pki.oids['certBag'] ? 'CERTIFICATE' : 'PRIVATE KEY';
  return forge.pem.encode({ type: label, body: forge.asn1.toDer(asn1).getBytes() });
}

/** A leading UTF-8 byte order mark (BOM), decoded as either UTF-8 or ISO 8859-1. */
const BOM = /^(?:\ufeff|\u00ef\u00bb\u00bf)/;

/** Returns true if a key starts with a BOM, which `java.util.Properties` treats as part of the key. */
export function startsWithBom(key: string): boolean {
  return BOM.test(key);
}

/** Removes a leading BOM. */
export function stripBom(key: string): string {
  return key.replace(BOM, '');
}

import { defineMessages } from '#core/base/message.ts';

/** Reasons why an archive is rejected. Each is appended to a message that names the failed operation. */
export const zipMessage = defineMessages({
  'zip.notZip': 'it is not a ZIP file, or its end is missing',
  'zip.malformed': 'the ZIP structure is corrupt or ambiguous ({reason})',
  'zip.malformedTar': 'it is not a tar archive, or it is corrupt or incomplete ({reason})',
  'zip.headersTooLarge': 'the ZIP headers are too large',
  'zip.tooManyEntries': 'it has more than {max} entries; export fewer topics',
  'zip.tooLarge': 'its extracted size exceeds the limit of {max} bytes',
  'zip.sizeMismatch': '{name} does not match its declared size',
  'zip.crcMismatch': '{name} does not match its CRC-32 checksum',
  'zip.corruptData': '{name} cannot be decompressed ({reason})',
  'zip.extraField': '{name} has a duplicate or malformed extra field',
  'zip.link': '{name} is a link',
  'zip.specialFile': '{name} is not a regular file',
  'zip.specialTarEntry':
    '{name} is stored as a sparse file, or is not a regular file; extract the archive and open its folder',
  'zip.encrypted': '{name} is encrypted',
  'zip.unsupportedMethod': '{name} uses compression method {method}; only store and deflate are supported',
  'zip.duplicate': '{name} appears twice',
  'zip.collision': '{other} and {name} collide on some file systems',
  'zip.fileAndDirectory': '{name} is both a file and a directory',
  'zip.nameTooLong': 'the path {name} is too long',
  'zip.nameUnprintable': 'the path {name} contains an unprintable character',
  'zip.nameEscapes': 'the path {name} points outside the archive',
  'zip.nameEmpty': 'the path {name} has an empty component',
  'zip.nameNotPortable': 'the path {name} is not valid on Windows',
});

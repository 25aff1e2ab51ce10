/** In code points. With three UTF-8 bytes each, a name stays well within a file system's 255 bytes. */
const STEM_LENGTH_MAX = 60;
const WINDOWS_DEVICE = /^(con|prn|aux|nul|(com|lpt)\d)$/;

/** Returns a file name that is valid on every platform, made of the words of the first title that has any. */
export function toFileName(titles: readonly string[], extension: string): string {
  const stem = titles.map(toStem).find((candidate) => candidate !== '' && !WINDOWS_DEVICE.test(candidate));
  return `${stem ?? 'snapshot'}.${extension}`;
}

function toStem(title: string): string {
  const words =
    title
      .normalize()
      .toLowerCase()
      .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? [];
  const stem = [...words.join('-')];
  // Only a first word that is too long by itself is cut.
  const end = stem.length > STEM_LENGTH_MAX ? stem.lastIndexOf('-', STEM_LENGTH_MAX) : -1;
  return stem.slice(0, end < 0 ? STEM_LENGTH_MAX : end).join('');
}

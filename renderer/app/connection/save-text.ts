import { saveAs } from '../../ui/save-as.ts';
import { desktop } from './desktop.ts';

const MEDIA_TYPES = { svg: 'image/svg+xml', html: 'text/html', csv: 'text/csv' };

/** Saves a text with the native dialog, or as a download in a browser. Adds the extension `kind` to `name`. */
export async function saveText(name: string, kind: keyof typeof MEDIA_TYPES, text: string): Promise<void> {
  if (desktop) await desktop.saveText(name, kind, text);
  else saveAs(new Blob([text], { type: MEDIA_TYPES[kind] }), `${name}.${kind}`);
}

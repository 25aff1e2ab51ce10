import { assert } from '#core/base/assert.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { SAVED_FORM, type SearchView } from '#core/lab-api/verify-contract.ts';
import type { Lab } from '../lab.ts';
import type { SearchService } from '../runs/verify/search-service.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import { requireSnapshots } from './snapshot-calls.ts';
import type { SourceQueries } from './source-queries.ts';

const FORM_KEY = 'verifyForm';

/** The query that returns the application's output in a trial. */
export const VERIFY_QUERIES: SourceQueries<'verify'> = {
  'verify.output': async ({ at }, { readRecording }) => {
    const entries = (await readRecording())?.history.listEntries(at) ?? [];
    return entries.flatMap((entry) =>
      entry.kind === 'processPrinted' ? { processId: entry.processId, text: entry.text } : [],
    );
  },
};

/** Returns the handlers of the Verify area. */
export function createVerifyCalls(lab: Lab): NamespaceHandlers<'verify'> {
  return {
    'verify.describe': () => {
      const view = lab.searches?.view();
      return view ? { ...view, opened: listOpened(lab) } : null;
    },
    'verify.readForm': () => {
      const form = lab.state.read(FORM_KEY, SAVED_FORM);
      return form ? { ...form, allowedReset: getService(lab).allowedReset } : null;
    },
    'verify.saveForm': (form) => {
      getService(lab).allowedReset = form.allowedReset;
      lab.state.write(FORM_KEY, { ...form, allowedReset: null });
    },
    'verify.preview': (settings) => getService(lab).preview(settings),
    'verify.start': (input) => {
      const previous = listOpened(lab);
      getService(lab).start(input);
      for (const { source } of previous) lab.opened.close(source);
    },
    'verify.stop': () => getService(lab).stop(),
    'verify.open': async ({ snapshot }) => {
      const path = getService(lab).listSnapshots().get(snapshot);
      if (path === undefined) throw labError('NO_SUCH_FILE', labMessage('lab.noSearchResult'));
      const existing = listOpened(lab).find((opened) => opened.snapshot === snapshot);
      return (
        existing?.source ?? (await requireSnapshots(lab).archives.open({ path, upload: null })).archiveId
      );
    },
    'verify.save': ({ path }, control) =>
      getService(lab).save((directory) => requireSnapshots(lab).saveDirectory(directory, { path, control })),
  };
}

function getService({ searches }: Lab): SearchService {
  assert(searches !== undefined, 'A lab that serves a window can run fault searches');
  return searches;
}

function listOpened(lab: Lab): SearchView['opened'] {
  const sources = new Map(lab.opened.list().map(({ id }) => [lab.opened.get(id).filePath, id]));
  return [...getService(lab).listSnapshots()].flatMap(([snapshot, path]) => {
    const source = sources.get(path);
    return source === undefined ? [] : { snapshot, source };
  });
}

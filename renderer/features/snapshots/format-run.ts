/** The names of exports and saved runs, in the window's language. */
import type { RunName } from '#core/lab-api/run-name.ts';
import type { MomentText } from '#core/lab-api/views/moment-views.ts';
import type { SavedRunNotice, SavedRunView } from '#core/lab-api/views/snapshot-views.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import { formatBytes, formatDateTime } from '../../i18n/format-units.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { RECIPES } from '../sandbox/recipes/recipes.ts';
import { formatHeadline } from '../story/moments/format-moment.ts';

const NAMED_RECIPES_MAX = 2;

/** Returns a run's name, or an empty text if nothing in it is worth naming. */
export function formatRunName(name: RunName, t: Translate): string {
  const { title, ending, isMixed, recipes, recipeTitles = [], moment } = name;
  if (title !== '') return title;
  if (ending !== null) return t('runName.demo', { ending });
  const names = [
    ...recipeTitles,
    ...recipes
      .flatMap((id) => RECIPES.find((recipe) => recipe.id === id) ?? [])
      .map(({ id }) => t(`recipe.${id}`)),
  ];
  if (isMixed) names.unshift(t('replay.demoSteps'), ...(names.length === 0 ? [t('runName.sandbox')] : []));
  const more = Math.max(0, names.length - NAMED_RECIPES_MAX);
  const listed = formatNames({ names: names.slice(0, NAMED_RECIPES_MAX), more }, t);
  return (listed || (moment ? formatMomentName(moment, t) : '')).slice(0, STORY_LIMITS.title);
}

function formatMomentName(moment: MomentText, t: Translate): string {
  // The headline of a write is about the latest records, but a name describes the whole run.
  if (moment.name === 'stored') return t('runName.stored', moment.values);
  return formatHeadline(moment, t).replace(/\.$/, '');
}

/** Joins names, and adds the number of those that are left out. */
export function formatNames({ names, more }: SavedRunView['topics'], t: Translate): string {
  return t('export.names.list', { names: names.join(', '), more });
}

/** Returns the texts that identify a saved run. `warning` is empty unless the run lacks something. */
export function describeSavedRun(run: SavedRunView, t: Translate) {
  const { name, origin, path, savedAtMs, topics, omittedLogs, isCorrupt } = run;
  const time = formatDateTime(savedAtMs).slice(0, 'YYYY-MM-DD hh:mm'.length);
  const omission =
    omittedLogs.names.length > 0 ? t('savedRun.omitted', { topics: formatNames(omittedLogs, t) }) : '';
  const size = formatBytes(run.sizeBytes);
  const own = isCorrupt
    ? path.slice(path.lastIndexOf('/') + 1)
    : formatRunName(name, t) || t('runName.sandbox');
  const label = origin && t('savedRun.origin', { ...origin, hasChange: String(origin.change !== '') });
  // A title that the user gave to this very run already tells it from its original.
  const isInherited = name.title === '' || name.title === origin?.title;
  return {
    title: label && isInherited ? `${label}: ${own}` : own,
    time,
    size,
    hint: [
      time,
      !isInherited && label,
      run.isFromTemporaryLab && t('savedRun.temporary'),
      size,
      formatNames(topics, t),
    ]
      .filter(Boolean)
      .join(' · '),
    warning: isCorrupt ? t('savedRun.corrupt') : omission,
  };
}

/** Returns the sentences of a notice. */
export function formatNotice(notice: SavedRunNotice, t: Translate): string {
  return t(`savedRun.notice.${notice.kind}`, {
    ...('run' in notice && describeSavedRun(notice.run, t)),
    ...('path' in notice && { path: notice.path }),
    ...('topics' in notice && { topics: formatNames(notice.topics, t) }),
  });
}

import GraduationCap from '@lucide/svelte/icons/graduation-cap';
import ListChecks from '@lucide/svelte/icons/list-checks';
import Play from '@lucide/svelte/icons/play';
import { CLAIM_IDS } from '#core/lab-api/views/scenario-views.ts';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import { findMatches } from '../../app/palette/palette-search.ts';
import { createStepKeys } from '../../app/step-keys.ts';
import ClaimDetails from './inspector/ClaimDetails.svelte';
import ScenariosScreen from './ScenariosScreen.svelte';

/** Registers the Course area. */
export const createScenariosFeature: FeatureFactory = (labWindow, text) => {
  const { scenarios, selection, source } = labWindow;
  const listClaims = () =>
    CLAIM_IDS.flatMap((claim) => {
      const statement = scenarios.findClaimText(text.language, claim)?.statement;
      if (statement === undefined) return [];
      return {
        title: `${claim}  ${statement}`,
        hint: text.t('area.course'),
        icon: ListChecks,
        run() {
          labWindow.goTo('course');
          scenarios.showList();
          selection.select({ kind: 'claim', claim });
        },
      };
    });
  const listScenarios = (query: string) =>
    scenarios.search(query).map(({ id, claims }) => ({
      id,
      title: scenarios.findScenarioText(text.language, id)?.title ?? id,
      hint: [...claims, id].join(' '),
      icon: Play,
      run: () => labWindow.runScenario(id, null),
    }));
  const { lesson } = scenarios;
  const stepKeys = createStepKeys({
    description: 'keys.lesson',
    isActive: () => labWindow.isLessonShown,
    // Ignore key repeats on the last reachable page, so that holding the key cannot skip the question or leave the
    // lesson.
    next: ({ repeat }) =>
      (repeat && lesson.index === lesson.reachableIndex) || labWindow.attempt(() => scenarios.advance()),
    back: () => lesson.back(),
  });
  const predict = (index: number) => () => {
    const option = scenarios.shown?.question?.options[index];
    if (option !== undefined) lesson.next(option);
  };

  return {
    area: {
      id: 'course',
      icon: GraduationCap,
      screen: { component: ScenariosScreen },
      whyUnavailable: () => (source.isBuiltIn ? undefined : text.t('source.needsLab')),
    },
    views: [{ view: scenarios.text }, { view: scenarios.list, invalidatedBy: ['scenario'] }],
    inspector: { claim: ({ claim }) => withProps(ClaimDetails, { claim }) },
    shortcuts: [
      stepKeys.shortcut,
      {
        description: 'keys.predict',
        keys: { A: predict(0), B: predict(1), C: predict(2), D: predict(3) },
        when: () => labWindow.isQuestionShown,
      },
    ],
    interceptInput(event) {
      stepKeys.trackInput(event);
      return false;
    },
    paletteGroups: () => [
      {
        title: text.t('area.course'),
        search: (query) =>
          query === '' ? [] : [...listScenarios(query), ...findMatches(query, listClaims())],
      },
    ],
  };
};

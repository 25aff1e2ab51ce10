import ListChecks from '@lucide/svelte/icons/list-checks';
import Play from '@lucide/svelte/icons/play';
import { CLAIM_IDS } from '#core/lab-api/views/scenario-views.ts';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import { findMatches } from '../../app/palette/palette-search.ts';
import ClaimDetails from './inspector/ClaimDetails.svelte';
import CoursePanel from './inspector/CoursePanel.svelte';
import ScenariosScreen from './ScenariosScreen.svelte';

/** Registers the Scenarios area. */
export const createScenariosFeature: FeatureFactory = (labWindow, text) => {
  const { scenarios, selection } = labWindow;
  const listClaims = () =>
    CLAIM_IDS.map((claim) => ({
      title: `${claim}  ${scenarios.findClaimText(text.language, claim)?.statement ?? ''}`,
      hint: text.t('area.scenarios'),
      icon: ListChecks,
      run() {
        labWindow.goTo('scenarios');
        scenarios.showList();
        selection.select({ kind: 'claim', claim });
      },
    }));
  const listScenarios = () =>
    scenarios.list.value.scenarios.map(({ id, claims }) => ({
      id,
      title: scenarios.findScenarioText(text.language, id)?.title ?? id,
      hint: [...claims, id].join(' '),
      icon: Play,
      run: () => labWindow.runScenario(id, null),
    }));

  return {
    area: { id: 'scenarios', icon: ListChecks, screen: { component: ScenariosScreen } },
    views: [{ view: scenarios.text }, { view: scenarios.list, invalidatedBy: ['scenario'] }],
    inspector: { claim: ({ claim }) => withProps(ClaimDetails, { claim }) },
    defaultInspector: () => (labWindow.area === 'scenarios' ? { component: CoursePanel } : undefined),
    paletteGroups: () => [
      {
        title: text.t('area.scenarios'),
        search: (query) => (query === '' ? [] : findMatches(query, [...listClaims(), ...listScenarios()])),
      },
    ],
  };
};

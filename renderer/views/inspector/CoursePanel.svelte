<script lang="ts">
  /** The inspector of the Scenarios area while nothing is selected. Offers the first claim that has not been run. */
  import Play from '@lucide/svelte/icons/play';
  import { CLAIM_IDS } from '#core/lab-api/scenario-views.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import InspectorHead from './InspectorHead.svelte';
  import InspectorSection from './InspectorSection.svelte';

  const labWindow = useLabWindow();
  const { scenarios } = labWindow;
  const text = useText();
  const claim = $derived(CLAIM_IDS.find((one) => scenarios.standingOf(one) === 'notRun') ?? CLAIM_IDS[0]);
</script>

<InspectorHead glyph="notRun" title={text.t('area.scenarios')} />
<InspectorSection>
  <p>{text.t('scenarios.welcome')}</p>
  <Button
    kind="primary"
    icon={Play}
    disabled={scenarios.current !== null}
    onclick={() => void labWindow.runClaim(claim)}
  >
    {text.t('scenarios.start', { claim })}
  </Button>
</InspectorSection>

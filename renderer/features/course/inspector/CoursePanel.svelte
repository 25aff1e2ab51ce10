<script lang="ts">
  /** The inspector of the Scenarios area while nothing is selected. Offers the first claim that has not been run. */
  import Play from '@lucide/svelte/icons/play';
  import { CLAIM_IDS } from '#core/lab-api/views/scenario-views.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';

  const labWindow = useLabWindow();
  const { scenarios } = labWindow;
  const text = useText();
  const claim = $derived(CLAIM_IDS.find((id) => scenarios.getClaimStatus(id) === 'notRun') ?? CLAIM_IDS[0]);
</script>

<InspectorHeader glyph="notRun" title={text.t('area.scenarios')} />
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

import type { Experiment } from '#core/lab-api/experiment/experiment.ts';
import type { KillChoice, WhatIf } from '#core/lab-api/experiment/what-if.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';

/** A question of What if that is to be played live, with the part of the experiment that it is about. */
export interface PlayedQuestion {
  readonly question: WhatIf;
  readonly experiment: Experiment;
  /** The moment of a kill, and the title of its row. */
  readonly choice: KillChoice | undefined;
  readonly heading: string;
}

/** Tracks which dialogs are open. */
export class PanelsStore {
  isPaletteOpen = $state(false);
  isConnectOpen = $state(false);
  isSourceMenuOpen = $state(false);
  isShortcutsOpen = $state(false);
  isAboutOpen = $state(false);
  isResetOpen = $state(false);
  /** Whether the dialog that continues from the selected log snapshot is open. */
  isContinueOpen = $state(false);
  /** The source whose experiment the Run again dialog shows. Null while the dialog is closed. */
  rerun: { readonly source: string | undefined; readonly asked?: PlayedQuestion | undefined } | null =
    $state.raw(null);
  isBrokerCountOpen = $state(false);
  /** Whether the confirmation for writing to a remote cluster is open. */
  isEnablingWrites = $state(false);
  /** The protocol switch that awaits confirmation because it restarts the demo. */
  protocolToConfirm: TransactionVersion | null = $state(null);

  togglePalette(): void {
    this.isPaletteOpen = !this.isPaletteOpen;
  }
}

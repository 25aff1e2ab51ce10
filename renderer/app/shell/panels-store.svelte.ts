import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';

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
  rerun: { readonly source: string | undefined } | null = $state.raw(null);
  isBrokerCountOpen = $state(false);
  /** Whether the confirmation for writing to a remote cluster is open. */
  isEnablingWrites = $state(false);
  /** The protocol switch that awaits confirmation because it restarts the demo. */
  protocolToConfirm: TransactionVersion | null = $state(null);

  togglePalette(): void {
    this.isPaletteOpen = !this.isPaletteOpen;
  }
}

import type { TransactionVersion } from '#core/lab-api/views.ts';

/** What floats over the window, and the text twin of the timeline. */
export class Panels {
  isPaletteOpen = $state(false);
  isKeysOpen = $state(false);
  isAddProducerOpen = $state(false);
  isAddTopicOpen = $state(false);
  isResetOpen = $state(false);
  /** The protocol switch that awaits confirmation because it restarts the demo. */
  protocolToConfirm: TransactionVersion | null = $state(null);
  isEventList = $state(false);

  get isAnyOpen(): boolean {
    return (
      this.isPaletteOpen ||
      this.isKeysOpen ||
      this.isResetOpen ||
      this.protocolToConfirm !== null ||
      this.isAddProducerOpen ||
      this.isAddTopicOpen
    );
  }

  turnPalette(): void {
    this.isPaletteOpen = !this.isPaletteOpen;
  }

  turnEventList(): void {
    this.isEventList = !this.isEventList;
  }

  openReset(): void {
    this.isResetOpen = true;
  }

  openKeys(): void {
    this.isKeysOpen = true;
  }

  openAddProducer(): void {
    this.isAddProducerOpen = true;
  }
}

<script lang="ts">
  /** An on/off switch. The caller provides its label. */
  interface Props {
    /** Element ID for the label's `for` attribute. */
    readonly id: string;
    readonly isOn: boolean;
    readonly onToggle: () => void;
  }

  const { id, isOn, onToggle }: Props = $props();

  function onChange({ currentTarget }: { currentTarget: HTMLInputElement }): void {
    onToggle();
    // Reset the checkbox to `isOn`, because the caller may defer or reject the change.
    currentTarget.checked = isOn;
  }
</script>

<input type="checkbox" role="switch" {id} aria-checked={isOn} checked={isOn} onchange={onChange}>

<style>
  input {
    position: relative;
    flex: none;
    width: 32px;
    height: 18px;
    margin: 0;
    appearance: none;
    border: 1px solid var(--line-control);
    border-radius: 9px;
    background: var(--bg-1);
    cursor: pointer;
  }
  input::after {
    position: absolute;
    top: 2px;
    left: 2px;
    width: 12px;
    height: 12px;
    border-radius: 50%;
    background: var(--text-2);
    content: "";
  }
  input:checked {
    border-color: var(--brand);
    background: var(--brand);
  }
  input:checked::after {
    left: 16px;
    background: var(--brand-text);
  }
  @media (forced-colors: active) {
    input::after,
    input:checked::after {
      background: CanvasText;
    }
  }
</style>

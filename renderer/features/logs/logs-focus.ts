/** Moves keyboard focus between the log table and the hex view. */

/** The element that had focus when `focusFields` was called before the field list existed. */
let pendingFocusOrigin: Element | null = null;

/** Focuses the field list now, or once it has rendered if the focus has not moved by then. */
export function focusFields(): void {
  const fields = document.querySelector<HTMLElement>('[data-log-bytes] [role="listbox"]');
  pendingFocusOrigin = fields === null ? document.activeElement : null;
  fields?.focus();
}

/** Completes a pending `focusFields` call. Call it after the field list has rendered. */
export function applyPendingFocus(): void {
  const isWaiting = pendingFocusOrigin !== null && pendingFocusOrigin === document.activeElement;
  pendingFocusOrigin = null;
  if (isWaiting) focusFields();
}

/** Focuses the log table's current row. */
export function focusRows(): void {
  document.querySelector<HTMLElement>('[data-log-rows] tr[tabindex="0"]')?.focus();
}

/** Pointer movement up to this distance is a click, not a drag. */
const CLICK_DISTANCE_MAX_PX = 4;

/**
 * Clicks a pressed button, table row or grid cell that moves away from the pointer before the release, as it can in a
 * live view. The browser sends that click to a common ancestor, so the element would get the focus but not be selected.
 *
 * @param press A `mousedown` event.
 */
export function recoverLostClick(press: MouseEvent): void {
  if (press.button !== 0 || !(press.target instanceof Element)) return;
  const pressed = press.target.closest('button, tr, [role="gridcell"]');
  if (!(pressed instanceof HTMLElement)) return;
  const before = pressed.getBoundingClientRect();
  const gesture = new AbortController();
  const onRelease = ({ target, clientX, clientY }: MouseEvent): void => {
    gesture.abort();
    const after = pressed.getBoundingClientRect();
    const hasMoved = after.x !== before.x || after.y !== before.y;
    const isDrag = Math.hypot(clientX - press.clientX, clientY - press.clientY) > CLICK_DISTANCE_MAX_PX;
    if (hasMoved && !isDrag && target instanceof Node && !pressed.contains(target)) pressed.click();
  };
  const { signal } = gesture;
  window.addEventListener('mouseup', onRelease, { signal });
  // A user who scrolls away from the element cancels the click.
  window.addEventListener('wheel', () => gesture.abort(), { signal });
}

/** Resolves on the next animation frame. Use it to spread expensive rendering across frames. */
export function nextFrame(): Promise<unknown> {
  return new Promise((resolve) => requestAnimationFrame(resolve));
}

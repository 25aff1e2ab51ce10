/**
 * Active for one update while a drawing is copied for an image. Drawings then render all of their content as elements,
 * instead of only the visible part or a canvas.
 */
export const imageCapture = $state({ isActive: false });

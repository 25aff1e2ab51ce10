const PREFERRED = { width: 1440, height: 900 };
const MINIMUM = { width: 1024, height: 640 };

/** Returns the window's initial and minimum size, both limited to the screen's work area. Units are device-independent pixels. */
export function fitWindowSize(workArea: { readonly width: number; readonly height: number }) {
  return {
    width: Math.min(PREFERRED.width, workArea.width),
    height: Math.min(PREFERRED.height, workArea.height),
    minWidth: Math.min(MINIMUM.width, workArea.width),
    minHeight: Math.min(MINIMUM.height, workArea.height),
  };
}

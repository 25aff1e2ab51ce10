/** Returns the files of a file input's `change` event, and resets the input, so that a corrected file can be chosen again. */
export function takePickedFiles({ currentTarget }: { readonly currentTarget: HTMLInputElement }): File[] {
  const files = [...(currentTarget.files ?? [])];
  currentTarget.value = '';
  return files;
}

/** Opens the browser's dialog for files, and calls back with the chosen ones. */
export function chooseFiles(
  options: Partial<Pick<HTMLInputElement, 'multiple' | 'webkitdirectory'>>,
  onchoose: (files: File[]) => unknown,
): void {
  const input = Object.assign(document.createElement('input'), { type: 'file', ...options });
  input.addEventListener('change', () => onchoose([...(input.files ?? [])]));
  input.click();
}

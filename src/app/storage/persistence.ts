/** Asks the browser not to delete the stored work when disk space is low. */

let hasRequested = false;

/** Firefox answers with a permission prompt. Safari and Chromium decide by themselves. */
const showsPrompt = (userAgent: string): boolean => /\bGecko\/\d/.test(userAgent);

/** Call it when work is stored. It asks once in a visit, since a browser may agree after more use. */
export function requestPersistence(): void {
  if (hasRequested || showsPrompt(globalThis.navigator?.userAgent ?? '')) return;
  hasRequested = true;
  // Without TLS, a page cannot ask.
  void globalThis.navigator?.storage?.persist?.().catch(() => false);
}

import { i18n } from '../words/index.svelte.ts';

/** A short message shown above everything else. */
export interface Notice {
  readonly text: string;
  readonly kind: 'good' | 'bad';
  /** The notice's action button. */
  readonly way?: { readonly text: string; readonly go: () => void };
  /** Whether the user's next input dismisses it. */
  readonly isOfLast?: boolean;
}

/** Returns the notice for a part of the page that failed to load. */
export const missingFileNotice = (): Notice => ({
  text: i18n.current.fileMissing,
  kind: 'bad',
  way: { text: i18n.current.reload, go: () => location.reload() },
});

/**
 * Returns the notice to show after a chunk loaded or failed. Success clears only its own notice.
 */
export function noticeAfterLoad(isLoaded: boolean, shown: Notice | undefined): Notice | undefined {
  if (!isLoaded) return missingFileNotice();
  return shown?.text === i18n.current.fileMissing ? undefined : shown;
}

import { words } from '../words/index.svelte.ts';

/** What the page says for a moment, above everything else. */
export interface Notice {
  readonly text: string;
  readonly kind: 'good' | 'bad';
  /** What can be done about it. */
  readonly way?: { readonly text: string; readonly go: () => void };
  /** What is done next settles it. */
  readonly isOfLast?: boolean;
}

/** A file of the page itself does not arrive. */
export const missingFile = (): Notice => ({
  text: words.now.fileMissing,
  kind: 'bad',
  way: { text: words.now.reload, go: () => location.reload() },
});

/** What is shown once a file has come, or has not: another message stays where it is. */
export function afterFile(isThere: boolean, shown: Notice | undefined): Notice | undefined {
  if (!isThere) return missingFile();
  return shown?.text === words.now.fileMissing ? undefined : shown;
}

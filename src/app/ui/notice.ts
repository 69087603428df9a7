import { i18n } from '../locales/i18n.svelte.ts';

/** A short message shown above everything else. */
export interface Notice {
  readonly text: string;
  readonly kind: 'good' | 'bad';
  /** The notice's action button. */
  readonly action?: { readonly text: string; readonly run: () => void };
  /** A button for something related. Unlike `action`, it does not keep the notice open. */
  readonly offer?: Notice['action'];
  /** Whether the user's next input dismisses it. */
  readonly closesOnInput?: boolean;
}

/** Returns the notice for a part of the page that failed to load. */
export const missingFileNotice = (): Notice => ({
  text: i18n.current.fileMissing,
  kind: 'bad',
  action: { text: i18n.current.reload, run: () => location.reload() },
});

/** The author's choices for a figure. They last until the page is reloaded, also if the dialog is closed. */
import type { Pace } from '../../../worker/protocol.ts';
import { settings } from '../../state/settings.svelte.ts';

interface FigureDraft {
  pace: Pace;
  /** An empty language or theme follows the reader's browser. */
  language: string;
  theme: string;
  buttons: { label: string; action: string }[];
}

export const draft = $state<FigureDraft>({
  pace: 1,
  language: settings.language,
  theme: settings.theme,
  buttons: [],
});

/** The notice that the page shows: one at a time, above everything else. */
import type { Notice } from './notice.ts';

let shown = $state.raw<Notice>();

export const currentNotice = (): Notice | undefined => shown;

export function showNotice(notice: Notice | undefined): void {
  shown = notice;
}

export const closeNotice = (): void => showNotice(undefined);

export const notify = (text: string, kind: Notice['kind'], action?: Notice['action']): void =>
  showNotice({ text, kind, ...(action && { action }) });

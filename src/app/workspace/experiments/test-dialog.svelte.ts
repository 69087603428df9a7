/** Opens and closes the dialog of "Test my application". The test goes on while the dialog is closed. */
import { can } from '../../route/capabilities.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { closeNotice } from '../../ui/notices.svelte.ts';
import { offersAids } from '../guide.ts';

let openedIn = $state.raw<{ readonly requestId: number | undefined }>();

export const testDialog = {
  /** Whether the page shows the user's own sandbox. Offer the test only then. */
  get isAvailable(): boolean {
    const { isOpen, isDemo, lessonId } = lifecycle;
    return can.openSessions && offersAids.current && isOpen && !isDemo && lessonId === undefined;
  },
  get isOpen(): boolean {
    return (
      openedIn !== undefined &&
      openedIn.requestId === lifecycle.session.requestId &&
      this.isAvailable
    );
  },
  close(): void {
    openedIn = undefined;
  },
};

/** Shows the open session's report, or else the choice of experiments. */
export function openApplicationTest(): void {
  // The notice that offers the test would cover a finding's moment.
  closeNotice();
  openedIn = { requestId: lifecycle.session.requestId };
}

/** Finds out whether there is a newer release than the one that this page came from. */
import { i18n } from '../locales/i18n.svelte.ts';
import { linkTo } from '../route/address.ts';
import { showNotice } from '../ui/notices.svelte.ts';

/** Downloads a newer release, if there is one. Returns whether a reload would now show another release. */
export async function downloadNewerRelease(): Promise<boolean> {
  try {
    const registration = await navigator.serviceWorker?.getRegistration();
    await registration?.update();
    const installing = registration?.active ? registration.installing : null;
    if (installing) {
      showNotice({ text: i18n.current.downloadingRelease, kind: 'good' });
      await waitForActivation(installing);
    }
  } catch {
    // The browser is offline, or blocks service workers in this frame.
  }
  return hasNewerRelease();
}

/** How long an installed worker may take to replace the previous one, which first finishes its requests. */
const ACTIVATION_TIMEOUT_MS = 30_000;

/** Resolves when a worker has taken over, or has failed to. */
const waitForActivation = (worker: ServiceWorker): Promise<void> =>
  new Promise((resolve) =>
    worker.addEventListener('statechange', () => {
      if (worker.state === 'installed') setTimeout(resolve, ACTIVATION_TIMEOUT_MS);
      else if (worker.state !== 'installing') resolve();
    }),
  );

/** Returns whether a reload would show another release. The service worker answers, if there is one. */
export async function hasNewerRelease(): Promise<boolean> {
  try {
    const response = await fetch(linkTo(''), { cache: 'no-cache' });
    const build = buildOf(new DOMParser().parseFromString(await response.text(), 'text/html'));
    return response.ok && build !== undefined && build !== buildOf(document);
  } catch {
    return false;
  }
}

/** Returns the id that build/offline.ts wrote into a page. */
export const buildOf = (page: Document): string | undefined =>
  page.querySelector('template[data-build]')?.getAttribute('data-build') ?? undefined;

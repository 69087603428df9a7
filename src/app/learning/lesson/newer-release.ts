/** Finds out whether the web server has a newer release than the one that this page came from. */
import type { Notice } from '../../ui/notice.ts';
import { i18n } from '../../locales/i18n.svelte.ts';

/** Downloads a newer release, if there is one. Returns whether a reload would now show another release. */
export async function downloadNewerRelease(notify: (notice: Notice) => void): Promise<boolean> {
  try {
    const registration = await navigator.serviceWorker?.getRegistration();
    await registration?.update();
    const installing = registration?.active ? registration.installing : null;
    if (installing) {
      notify({ text: i18n.current.downloadingRelease, kind: 'good' });
      await new Promise((resolve) => installing.addEventListener('statechange', resolve));
    }
    // The service worker answers from its newest cache, and the script's name has a hash.
    const response = await fetch(location.pathname, { cache: 'no-cache' });
    const newest = new DOMParser().parseFromString(await response.text(), 'text/html');
    const script = scriptOf(newest);
    return response.ok && script !== undefined && script !== scriptOf(document);
  } catch {
    // The browser is offline, or blocks service workers in this frame.
    return false;
  }
}

const scriptOf = (page: Document): string | undefined =>
  page.querySelector('script[type=module][src]')?.getAttribute('src') ?? undefined;

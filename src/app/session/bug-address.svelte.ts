/** Downloads the site's address for bug reports, and stores it for offline use. */
import {
  type BugAddress,
  bugAddressFile,
  parseBugAddress,
  parseBugAddressFile,
} from '../../lib/bug-address.ts';
import { can } from '../route/capabilities.ts';
import { StoredValue } from '../storage/stored-value.ts';

const stored = new StoredValue<string | undefined>({
  // The address belongs to the site's folder, not to a learner or to the whole origin.
  key: () => `kubarium.bug-address ${new URL('./', location.href).pathname}`,
  empty: undefined,
  parse: (json) => parseBugAddress(json)?.text,
});

let downloaded = $state.raw<{ readonly address: BugAddress | undefined }>();

export const bugAddress = (): BugAddress | undefined =>
  downloaded ? downloaded.address : parseBugAddress(stored.read());

export async function refreshBugAddress(): Promise<void> {
  try {
    const response = await fetch(bugAddressFile, { cache: 'no-cache' });
    if (!response.ok && response.status !== 404) return;
    const address = response.ok ? parseBugAddressFile(await response.text()) : undefined;
    downloaded = { address };
    if (can.save && can.cacheOffline) stored.update(() => address?.text);
  } catch {
    // Offline, or behind a network's login page, the last address stays.
  }
}

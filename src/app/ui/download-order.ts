/** Lets a lesson's text load first, which would otherwise share a slow connection with larger files. */

const MAX_WAIT_MS = 4_000;

let first: Promise<unknown> | undefined;

export function downloadFirst(download: Promise<void>): void {
  const timeout = new Promise((resolve) => setTimeout(resolve, MAX_WAIT_MS));
  first = Promise.race([download, timeout]).then(() => (first = undefined));
}

/** Calls `load` at once, or after the download that goes first. */
export const afterFirstDownload = <Loaded>(load: () => Promise<Loaded>): Promise<Loaded> =>
  first?.then(load) ?? load();

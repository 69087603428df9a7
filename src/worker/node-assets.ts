/** `#node-assets` in the built page. The simulation cannot wait for a promise, so a download blocks it. */
import type { NodeAsset } from '#node-assets';
import { nodeFiles } from 'virtual:node-files';
import { fnv1aOfBytes } from '../kernel/fnv.ts';
import { nodeUnavailable } from '../lib/node-unavailable.ts';

const timeoutMs = 120_000;

/** Text in a lesson, a session or an input that suggests that `node` will run. */
const signsOfNode =
  /\bnode:(\d|lts|latest|current|alpine|slim)|FROM node\b|npm (i|install|ci|start)\b|\w\.[cm]?js\b/;

/** Lets the page tell a download from a worker that is stuck. */
export const downloadMonitor: { onChange?: (isDownloading: boolean) => void } = {};

const loaded = new Map<NodeAsset, Uint8Array>();
const prefetching = new Set<NodeAsset>();

const urlOf = (name: NodeAsset): string => new URL(nodeFiles[name].file, self.location.href).href;

/** Keeps and returns the bytes if they are the asset's. A server may send a page of its own. */
function keepVerified(name: NodeAsset, body: ArrayBuffer): Uint8Array | undefined {
  const bytes = new Uint8Array(body);
  if (fnv1aOfBytes(bytes) === nodeFiles[name].hash) loaded.set(name, bytes);
  return loaded.get(name);
}

function download(name: NodeAsset, query = ''): Uint8Array | undefined {
  downloadMonitor.onChange?.(true);
  try {
    const request = new XMLHttpRequest();
    request.open('GET', urlOf(name) + query, false);
    request.responseType = 'arraybuffer';
    request.timeout = timeoutMs;
    request.send();
    return keepVerified(name, request.response);
  } catch {
    return undefined;
  } finally {
    downloadMonitor.onChange?.(false);
  }
}

/** Reads the offline copy directly, since a worker that is older than the service worker may bypass it. */
async function prefetch(name: NodeAsset): Promise<void> {
  const url = urlOf(name);
  const cached = await self.caches?.match(url, { ignoreVary: true }).catch(() => undefined);
  keepVerified(name, await (cached ?? (await fetch(url))).arrayBuffer());
}

function prefetchAll(): void {
  for (const name of Object.keys(nodeFiles) as NodeAsset[]) {
    if (loaded.has(name) || prefetching.has(name)) continue;
    prefetching.add(name);
    // `readNodeAsset` reports a failure, if the file is needed at all.
    void prefetch(name)
      .catch(() => undefined)
      .finally(() => prefetching.delete(name));
  }
}

/** Loads the assets in the background if the arguments of a call to the director are about Node.js. */
export function prefetchIfLikely(args: unknown): void {
  if (signsOfNode.test(JSON.stringify(args))) prefetchAll();
}

export function readNodeAsset(name: NodeAsset): Uint8Array {
  // The query gets past a cache that has stored a wrong answer.
  const bytes = loaded.get(name) ?? download(name) ?? download(name, `?retry=${Date.now()}`);
  if (bytes !== undefined) return bytes;
  prefetchAll();
  throw nodeUnavailable('download', urlOf(name));
}

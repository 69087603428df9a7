/** Adds real files to the simulated internet, for `kubarium run --url` and `--online`. */
import { spawnSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { textOf } from '../kernel/bytes.ts';
import {
  contentProblem,
  describeDownloadProblem,
  type DownloadProblem,
  downloadSource,
  isProgramUrl,
  maxDownloadBytes,
} from '../lib/web/downloads.ts';
import type { Input, TimedInput, World } from '../world/index.ts';
import { UsageError } from './command.ts';

/** The limits of one run. With them, the page can still open its session. */
const maxRequests = 100;
const maxStoredBytes = 24 * 2 ** 20;

/** Returns the input for a value of `--url`, which is `URL=FILE`. */
export function readFileForUrl(value: string): Input {
  const [, url, file = ''] = /^(https?:\/\/.+)=([^=]+)$/i.exec(value) ?? [];
  if (url === undefined) throw new UsageError(`--url needs https://ADDRESS=FILE, not ${value}`);
  const text = readContent(url, file);
  if (typeof text === 'string') return { type: 'download', url, text };
  throw new UsageError(`cannot use ${file}: ${describeDownloadProblem(text)}`);
}

function readContent(url: string, file: string): string | DownloadProblem {
  try {
    const found = statSync(file);
    if (!found.isFile()) return { type: 'unreadable' };
    if (found.size > maxDownloadBytes) return { type: 'too-large' };
    const text = textOf(readFileSync(file));
    return contentProblem(url, text) ?? text;
  } catch {
    return { type: 'unreadable' };
  }
}

/** The simulation cannot wait for a promise, so another process makes the request. */
function downloadNow(url: string): string | DownloadProblem {
  const script = fileURLToPath(new URL(/* @vite-ignore */ 'download-process.js', import.meta.url));
  const { stdout, status } = spawnSync(process.execPath, [script, url], {
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  return status === 0 ? (JSON.parse(stdout) as string | DownloadProblem) : { type: 'offline' };
}

/**
 * Downloads each missing file when a command asks for it. An input comes before the other events of
 * its time, so a replay with the recorded input finds the file too.
 */
export function downloadOnRequest(world: World, record: (timed: TimedInput) => void): void {
  const requested = new Set<string>();
  let storedBytes = 0;
  const download = (url: string): string | DownloadProblem => {
    if (requested.size > maxRequests || storedBytes > maxStoredBytes)
      return { type: 'session-full' };
    const text = downloadNow(url);
    storedBytes += Buffer.byteLength(JSON.stringify(text));
    return storedBytes > maxStoredBytes ? { type: 'session-full' } : text;
  };
  for (const machine of world.machines.values()) {
    const { web, site } = machine;
    machine.web = (url, choices) => {
      const known = web(url, choices);
      const source = isProgramUrl(url) ? undefined : downloadSource(url);
      if (known !== undefined || source === undefined || requested.has(url)) return known;
      requested.add(url);
      process.stderr.write(`kubarium: downloading ${source}\n`);
      const text = download(url);
      if (typeof text !== 'string') {
        process.stderr.write(`kubarium: the download failed: ${describeDownloadProblem(text)}\n`);
        return undefined;
      }
      for (const { downloads } of world.machines.values()) downloads.add(url, text);
      record({ at: site.now, input: { type: 'download', url, text } });
      return text;
    };
  }
}

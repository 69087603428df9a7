/** Requests a file from the real internet. The page and `kubarium run --online` use only this. */
import { ByteDecoder } from '../kernel/bytes.ts';
import {
  contentProblem,
  type DownloadProblem,
  downloadSource,
  maxDownloadBytes,
  maxDownloadSeconds,
} from '../lib/web/downloads.ts';

/** Returns the file that a URL stands for, as text that holds any bytes, or why it failed. */
export async function downloadFile(
  url: string,
  timeoutMs = maxDownloadSeconds * 1000,
): Promise<string | DownloadProblem> {
  const source = downloadSource(url);
  if (source === undefined) return { type: 'not-listed' };
  const request = new AbortController();
  const timer = setTimeout(() => request.abort(), timeoutMs);
  try {
    const response = await fetch(source, {
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      // A browser does not reveal where a redirect leads, so none is followed.
      redirect: 'manual',
      signal: request.signal,
    });
    const { status, type } = response;
    if (type === 'opaqueredirect' || (status >= 300 && status < 400)) return { type: 'redirect' };
    if (status !== 200) return { type: 'status', status };
    const text = await readWithinLimit(response);
    return text === undefined ? { type: 'too-large' } : (contentProblem(url, text) ?? text);
  } catch {
    return { type: request.signal.aborted ? 'timeout' : 'offline' };
  } finally {
    clearTimeout(timer);
    request.abort();
  }
}

/** Counts the bytes as they arrive, because the stated length may be missing or that of compressed data. */
async function readWithinLimit({ headers, body }: Response): Promise<string | undefined> {
  const reader = body?.getReader();
  const decoder = new ByteDecoder();
  let text = '';
  if (Number(headers.get('content-length')) > maxDownloadBytes) return undefined;
  for (let bytes = 0; bytes <= maxDownloadBytes;) {
    const piece = (await reader?.read())?.value;
    if (piece === undefined) return text + decoder.write(new Uint8Array(), true);
    bytes += piece.length;
    text += decoder.write(piece);
  }
  return undefined;
}

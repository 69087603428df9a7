/**
 * Replay links, which `lesson check` prints and `lesson preview` serves. Each opens a playthrough
 * on the page's timeline.
 */
import type { ServerResponse } from 'node:http';
import { deflateRawSync } from 'node:zlib';
import { fnv1aOfBytes } from '../../../kernel/fnv.ts';
import type { SessionFile } from '../../../session/session-file.ts';
import type { GateFinding } from '../../../lesson/check/findings.ts';
import { Learner } from '../../../lesson/check/learner.ts';
import { UsageError } from '../../command.ts';
import { loadLesson, findPlaythrough } from './playthrough.ts';
import { fallbackLanguage, languages, lessonLanguages } from '../../../lib/languages.ts';

/** The default port of `lesson preview`. */
export const previewPort = 5180;
/** The path prefix of replay links. */
export const replayPath = '/replay';

/** Returns the link that replays a finding, or else one to the lesson in the file's language. */
export function linkOf(id: string, { way, file }: GateFinding, port: number): string {
  const language = lessonLanguages.find((code) => file.endsWith(`${languages[code].tag}.md`));
  const page = `/?lang=${language ?? fallbackLanguage}#lesson=${id}`;
  return `http://127.0.0.1:${port}${way === undefined ? page : `${replayPath}/${id}/${way}`}`;
}

/**
 * Plays the current version of a playthrough, and returns its session.
 * @param path `/ID/WAY`.
 */
export function sessionAt(folder: string, path: string): SessionFile {
  const [, id = '', asked] = /^\/([a-z0-9-]+)\/([^?]+)/.exec(path) ?? [];
  const source = loadLesson(folder, id);
  const { seedOffset, play } = findPlaythrough(source, asked);
  const learner = new Learner(source.lesson, seedOffset);
  if (learner.setUp()) play(learner);
  return learner.session;
}

/** Returns the fragment of a session's share link, in version 1 of the page's encoding. */
function fragmentOf(session: SessionFile): string {
  const packed = deflateRawSync(JSON.stringify(session));
  const checksum = (fnv1aOfBytes(packed) >>> 0).toString(36).padStart(7, '0').slice(-4);
  return `#s=1${packed.toString('base64url')}${checksum}`;
}

/**
 * Answers a request for a replay link with a redirect to the session.
 * @param target `/ID/WAY`, with any query.
 */
export function redirectToReplay(folder: string, target: string, out: ServerResponse): void {
  try {
    const query = /\?.*/.exec(target)?.[0] ?? '';
    out.writeHead(302, { location: `/${query}${fragmentOf(sessionAt(folder, target))}` }).end();
  } catch (problem) {
    if (!(problem instanceof UsageError)) throw problem;
    out.writeHead(404, { 'content-type': 'text/plain; charset=utf-8' }).end(problem.message);
  }
}

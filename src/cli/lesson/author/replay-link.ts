/**
 * Replay links, which `lesson check` prints and `lesson preview` serves. Each opens a playthrough
 * on the page's timeline.
 */
import type { SessionFile } from '../../../session/session-file.ts';
import type { Finding } from '../../../lesson/check/findings.ts';
import { Learner } from '../../../lesson/check/learner.ts';
import { loadLesson, findPlaythrough } from './playthrough.ts';

/** The default port of `lesson preview`. */
export const previewPort = 5180;
/** The path prefix of replay links. */
export const replayPath = '/replay';

/** Returns the link that replays a finding, or else one to the lesson in the file's language. */
export function linkOf(id: string, { way, file }: Finding, port: number): string {
  const page = `/?lang=${file.endsWith('zh-CN.md') ? 'zh' : 'en'}#lesson=${id}`;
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

/** Returns a page that redirects to the session's share link, which the app's own code encodes. */
export const redirectPage = (session: SessionFile): string => `<!doctype html>
<meta charset="utf-8">
<script type="module">
  import { toFragment } from '/src/app/session/share.ts';
  const fragment = toFragment(${JSON.stringify(session).replaceAll('<', '\\u003c')});
  if (fragment === undefined) document.body.append('Too long for a link: use kubarium lesson play.');
  else location.replace('/' + location.search + fragment);
</script>
`;

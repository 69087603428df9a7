/** Links that `lesson check` prints and `lesson preview` answers: a way through a lesson, on the page's timeline. */
import type { SessionFile } from '../../../session/session-file.ts';
import type { Finding } from '../../../lesson/check/findings.ts';
import { Learner } from '../../../lesson/check/learner.ts';
import { sourceIn, wayCalled } from './named-way.ts';

/** Where `lesson preview` listens, unless it is told another. */
export const previewPort = 5180;
/** Below this path it replays. */
export const replayPath = '/replay';

/** To the way that shows a finding; where nothing was played, to the lesson in the language of its file. */
export function linkOf(id: string, { way, file }: Finding, port: number): string {
  const page = `/?lang=${file.endsWith('zh-CN.md') ? 'zh' : 'en'}#lesson=${id}`;
  return `http://127.0.0.1:${port}${way === undefined ? page : `${replayPath}/${id}/${way}`}`;
}

/** Plays a way as the files have it now. @param path `/ID/WAY`. */
export function sessionAt(folder: string, path: string): SessionFile {
  const [, id = '', asked] = /^\/([a-z0-9-]+)\/([^?]+)/.exec(path) ?? [];
  const source = sourceIn(folder, id);
  const { chance, play } = wayCalled(source, asked);
  const learner = new Learner(source.lesson, chance);
  if (learner.setUp()) play(learner);
  return learner.session;
}

/** Leads on to the session's share link: how that is packed is the page's own business. */
export const pageThatOpens = (session: SessionFile): string => `<!doctype html>
<meta charset="utf-8">
<script type="module">
  import { toFragment } from '/src/app/session/share.ts';
  const fragment = toFragment(${JSON.stringify(session).replaceAll('<', '\\u003c')});
  if (fragment === undefined) document.body.append('Too long for a link: use kubarium lesson play.');
  else location.replace('/' + location.search + fragment);
</script>
`;

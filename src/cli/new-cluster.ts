/** `--new-cluster` of `replay` and `serve`, and the line that offers it. */
import type { Ms } from '../kernel/index.ts';
import { missingStartRules, revisionOf } from '../lib/corrections.ts';
import { describeMove, englishMoveWords as words } from '../lib/new-cluster.ts';
import { HeadlessEngine } from '../session/headless-engine.ts';
import { moveWork } from '../session/new-cluster/move-work.ts';
import type { SessionFile } from '../session/session-file.ts';
import { descriptions } from './descriptions.ts';
import { openSession, printList } from './open-session.ts';
import { finish } from '../lib/work.ts';

export function offerNewCluster({ book }: SessionFile): void {
  const rules = missingStartRules(revisionOf(book)).map((name) => words.rules[name]);
  if (rules.length === 0) return;
  console.error(
    `kubarium: this session keeps ${rules.join(' and ')}. Add --new-cluster to continue in a current cluster with its files and objects.`,
  );
}

/** Returns a new session with the files and objects that a saved one has at a time, by default its end. */
export function inNewCluster(saved: SessionFile, until?: Ms): SessionFile {
  const { session, engine } = openSession(
    saved,
    (history) => new HeadlessEngine({ ...history, descriptions }),
  );
  const history = { ...session, definition: engine.definition, descriptions };
  const moved = finish(moveWork(history, until ?? Math.max(session.until, engine.now)));
  printList('this is a new cluster with the session’s files and objects.', [
    words.staysBehind,
    ...describeMove(moved.report, words),
  ]);
  return moved.session;
}

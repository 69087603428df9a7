import { expect, it } from 'vitest';
import { messages as inEnglish } from '../../src/app/locales/en/narration.ts';
import { plain } from '../../src/app/locales/phrases.ts';
import { messages as inChinese } from '../../src/app/locales/zh/narration.ts';
import { plainNarration } from '../../src/app/workspace/narration/plain-narration.ts';
import { Player } from '../../src/session/player.ts';
import type { Activity } from '../../src/views/activity.ts';
import { Observer } from '../../src/views/observer/observer.ts';
import { worldByName } from '../../src/world/index.ts';

const textOf = (story: readonly Activity[]): string =>
  story
    .flatMap((activity) => [inEnglish, inChinese].map((words) => words[activity.did](activity)))
    .map(({ what, why = [] }) => `${plain(what)}: ${plain(why)}`)
    .join('\n');

it("a first lesson's narration names nothing that it has not taught", { timeout: 60_000 }, () => {
  const observer = new Observer(worldByName('three-nodes')!, 0);
  const player = new Player({
    world: 'three-nodes',
    seed: 1,
    epoch: 0,
    sink: (entry) => observer.take(entry),
  });
  for (const command of [
    'create deploy web --image=nginx --replicas=2',
    'expose deploy web --port=80',
    'scale deploy web --replicas=3',
    'set image deploy/web nginx=nginx:1.27',
    'delete deploy web',
  ]) {
    player.command('console', `kubectl ${command}`, 60_000);
    player.advance(30_000);
  }
  const untaught = /kubelet|pause|replicaset|controller|scheduler|collector|web-\w{8}/i;
  expect(textOf(observer.narrator.all)).toMatch(untaught);
  const text = textOf(plainNarration(observer.narrator.all));
  expect(text).not.toMatch(untaught);
  expect(text).toContain('You created the Deployment web');
  expect(text).toContain('Kubernetes is pulling the image nginx');
  expect(text.match(/web needs.*/g)).toEqual(['web needs 2 and had none', 'web needs 3 and had 2']);
});

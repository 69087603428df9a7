/** Plays the examples of the lesson recipes. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { templateFiles } from '../../src/cli/lesson/author/lesson-template.ts';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { checkLesson, type Verdict } from '../../src/lesson/check/check.ts';

const id = 'publish-web';
const recipes = readFileSync('docs/lesson-recipes.md', 'utf8');
const examples = (pattern: RegExp): string[] =>
  [...recipes.matchAll(pattern)].map(([, example = '']) => example);

function check(lesson: string, texts: string): Verdict {
  const files: Record<string, string | undefined> = {
    [`${id}/lesson.yaml`]: lesson,
    [`${id}/en.md`]: texts,
    [`${id}/web.yaml`]: templateFiles(id)['web.yaml'],
  };
  const read = (path: string) => (files[path] === undefined ? undefined : bytesOf(files[path]));
  return checkLesson(read, id, { seeds: 0, hasMutants: false, isOwn: true });
}

test('the YAML blocks and the texts form a lesson that works', () => {
  const lesson = examples(/^```yaml\n(.*?)^```/gms).join('');
  const texts = examples(/^````markdown\n(.*?)^````/gms).join('');
  expect(check(lesson, texts)).toMatchObject({ problems: [], solutions: 1, rejects: 1 });
});

test('each goal of the table is met by its task, and missed without it', () => {
  const conditions = examples(/^\| [^|]+ \| `(\w+: .*)` \|$/gm);
  const goals = conditions.map((_, index) => `goal-${index}`);
  const lesson = `format: 1
id: ${id}
minutes: 10
world: {name: three-nodes, seed: 1, version: 1.37}
setup:
  apply: [web.yaml]
  run: ['kubectl run old --image=nginx:1.30']
  until: 'isReady(deploy["web"]) && isReady(po["old"])'
steps:
  - id: all
    goals: [${conditions.map((condition, index) => `{id: ${goals[index]}, ${condition}}`).join()}]
solutions:
  each-task:
    all:
      - kubectl expose deployment web --port=80 --type=NodePort
      - kubectl logs old
      - kubectl delete pod old
      - kubectl set image deployment/web nginx=nginx:1.29
      - kubectl set env deployment/web MODE=live
      - kubectl scale deployment web --replicas=3
      - kubectl create namespace shop
      - kubectl create deployment cart -n shop --image=nginx:1.30
      - kubectl label node worker-1 disk=ssd
      - kubectl create job backup --image=busybox -- true
      - kubectl create rolebinding jane --clusterrole=view --user=jane
      - echo worker-1 > answer.txt
rejects:
  stopped:
    all: {run: ['kubectl scale deployment web --replicas=0'], fails: [${goals.join()}]}
`;
  const sections = goals.map((goal) => `### goal ${goal}\n\nA goal\n\n`).join('');
  const texts = `# Goals\n\nA summary.\n\n## step all\n\nA task.\n\n${sections}`;
  expect(goals).toHaveLength(13);
  expect(check(lesson, texts).problems).toEqual([]);
});

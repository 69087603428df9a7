/** Numbers belong to the attempt that solved the step, in the order of time, each with one badge. */
import { expect, test } from 'vitest';
import { messages } from '../../src/app/locales/en/picture-words.ts';
import { loadLesson } from '../../src/cli/lesson/author/playthrough.ts';
import { HelpedLearner } from '../../src/cli/lesson/messages/helped-learner.ts';
import type { Step } from '../../src/lesson/lesson.ts';
import { flawsOf } from '../../src/lib/picture/flaws.ts';
import { box, row, text } from '../../src/lib/picture/items.ts';
import { layOutPicture } from '../../src/lib/picture/layout.ts';
import { translatePhrase } from '../../src/lib/picture/phrase.ts';
import type { Picture } from '../../src/lib/picture/picture.ts';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';
import { say } from '../../src/lib/picture/words/placement.ts';
import { numberMoments } from '../../src/views/pictures/numbering.ts';
import { queryPicture } from '../../src/views/pictures/query.ts';

function open(lesson: string, id: string) {
  const source = loadLesson('lessons', lesson);
  const learner = HelpedLearner.at(
    source,
    source.lesson.steps.find((step) => step.id === id) as Step,
  );
  /** Runs commands with a pause after each, and returns the numbered sentences. */
  async function after(...commands: string[]): Promise<string[]> {
    for (const command of commands) {
      learner.do({ command, place: { file: '', line: 1 } });
      learner.wait(20_000);
    }
    const { moments = [] } = (await queryPicture(learner.observed, {}))?.picture ?? {};
    return moments.map(
      ({ number, sentence }) => `${number}. ${translatePhrase(sentence, messages)}`,
    );
  }
  return { learner, after };
}

test('a corrected tag gives the number to the second ReplicaSet that the learner caused', async () => {
  const { learner, after } = open('a-new-coat-of-paint', 'another-colour');
  const setImage = 'kubectl set image deploy/web page=gcr.io/kuar-demo/kuard-amd64:';
  const [, wrong] = await after(`${setImage}purpel`);
  const lines = await after(`${setImage}purple`, 'sleep 10');
  const purple = [...learner.observed.observer.cluster.of('ReplicaSet').values()].find((set) =>
    JSON.stringify(set).includes(':purple'),
  );
  expect(lines).toHaveLength(3);
  expect(lines[1]).toContain(purple?.metadata.name);
  expect(wrong).not.toContain(purple?.metadata.name);
});

test('a Pod that was run with the wrong name and deleted has no number', async () => {
  const { after } = open('what-is-kubernetes', 'your-turn');
  const lines = await after(
    'kubectl run redis --image=redis',
    'kubectl delete pod redis',
    'kubectl run cache --image=redis',
  );
  expect(lines[0]).toMatch(/^1\. .*cache/);
  expect(lines.at(-1)).toMatch(/^3\. .*cache/);
  expect(lines.join()).not.toContain('Pod redis');
});

test.each([
  ['in order', [1, 2, 3], 'exited 1,restarted 2,requested 3'],
  ['a request before the crash', [2, 3, 1], 'exited 1,restarted 2'],
  ['a second crash before the step is solved', [4, 2, 3], 'exited 1'],
  ['a second crash after it', [9, 2, 3], 'restarted 2,requested 3'],
])('numbers follow the time: %s', (_, times, expected) => {
  const numbers = ['exited', 'restarted', 'requested'];
  const moments = numbers.map((id, index) => ({
    id,
    at: 1000 * (times[index] ?? 0),
    sentence: '',
  }));
  const numbered = numberMoments(moments, { numbers, solvedAt: 5000 });
  expect(numbered.map(({ id, number }) => `${id} ${number}`).join()).toBe(expected);
});

test('of several parts of a moment, the one that its sentence names has the badge', () => {
  const pods = ['a', 'b', 'c'].map((name) =>
    box('pod', [text('name', name)], { id: name, names: [name], badge: 'deleted' }),
  );
  const picture: Picture = {
    title: '',
    root: row(pods),
    links: [],
    moments: [{ id: 'deleted', at: 0, number: 1, sentence: say('podWasDeleted', 'b') }],
  };
  const layout = layOutPicture(picture, pictureRooms.full, messages);
  const badges = layout.shapes.filter(({ type }) => type === 'badge');
  expect(badges.map(({ id }) => id)).toEqual([expect.stringMatching(/^b\b/)]);
  expect(flawsOf(picture, layout)).toEqual([]);
  const doubled = { ...layout, shapes: [...layout.shapes, ...badges] };
  expect(flawsOf(picture, doubled)).toContain('deleted has 2 badges');
});

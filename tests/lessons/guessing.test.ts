import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { checkFolder } from '../../src/cli/lesson/check-folder.ts';
import { LessonFolder } from '../../src/cli/lesson/folder.ts';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { checkGuessing } from '../../src/lesson/check/gates/guessing.ts';
import { bankSets, lessonSets } from '../../src/lesson/check/guessing/question-sets.ts';
import { scoreStrategy } from '../../src/lesson/check/guessing/score.ts';
import { positionStrategies } from '../../src/lesson/check/guessing/strategies.ts';
import { checkExam } from '../../src/lesson/exam/check/check-exam.ts';
import { readQuestions } from '../../src/lesson/exam/read/questions.ts';
import { Problems, readLesson } from '../../src/lesson/read/index.ts';
import { isPlainNumber } from '../../src/lesson/read/numbers.ts';
import { orderOptions } from '../../src/lesson/read/option-order.ts';
import { sample, sampleWithChanges, textAt } from './fixture.ts';

const folder = new LessonFolder('lessons');
const lessons = folder.ids('lessons').flatMap((id) => readLesson(folder.read, id).value ?? []);

describe('the order of options', () => {
  /** Returns the different orders that one quiz gets in 100 lessons. Its ids are its texts. */
  function ordersOf(options: string[], fields: object = {}): string[] {
    const quiz = { id: 'quiz', type: 'single', options, answer: options, ...fields };
    const text = {
      options: Object.fromEntries(options.map((id) => [id, [id]])),
      displayOrder: options,
    };
    const orders = Array.from({ length: 100 }, (_, at) => {
      const lesson = { id: `lesson-${at}`, steps: [{ id: 'step', quiz }] };
      const { steps } = orderOptions(lesson, { steps: { step: { quiz: text } } });
      return steps[0].quiz.displayOrder.join('');
    });
    return [...new Set(orders)].toSorted();
  }

  it('is shuffled, except for ordered values', () => {
    expect(ordersOf(['a', 'b', 'c'])).toHaveLength(6);
    expect(ordersOf(['a', 'b', 'c'], { isOrdered: true })).toEqual(['abc']);
    expect(ordersOf(['3', '2', '1'])).toEqual(['321']);
    expect(ordersOf(['3', '2', '1'], { isOrdered: false })).toHaveLength(6);
  });

  it('tells plain numbers from other texts', () => {
    const numbers = ['None', 'Three Pods', '1,000', '30s', '1.5 GiB', '两个 Pod', '一个也没有'];
    const others = ['404 Not Found', 'One image', '一个新地址'];
    expect([...numbers, ...others].filter(isPlainNumber)).toEqual(numbers);
  });

  it('does not solve an order or a match, forwards or backwards', () => {
    expect(ordersOf(['a', 'b', 'c'], { type: 'order' })).toEqual(['acb', 'bac', 'bca', 'cab']);
    expect(ordersOf(['a', 'b'], { type: 'order' })).toEqual(['ba']);
    const matches = ordersOf(['a', 'b', 'c'], { type: 'match', answer: ['x', 'y', 'z'] });
    expect(matches).toEqual(['abcxzy', 'abcyxz', 'abcyzx', 'abczxy']);
    expect(ordersOf(['a', 'b'], { type: 'match', answer: ['x', 'y'] })).toEqual(['abxy', 'abyx']);
  });

  it('is the same in a lesson and in both of its texts', () => {
    const ordersIn = ({ predict, quiz, questions = [] }) =>
      [predict, quiz, ...Object.values(questions)].map((asked) => asked?.displayOrder);
    for (const { lesson, words } of lessons) {
      for (const { steps } of [words.en, words.zh])
        expect(lesson.steps.map(({ id }) => ordersIn(steps[id]))).toEqual(
          lesson.steps.map(ordersIn),
        );
    }
  });

  it.each(['answer: five', 'ordered: perhaps'])('reports `%s`', (line) => {
    const { read } = sampleWithChanges('lesson.yaml', [['after: 10s', line]]);
    expect(readLesson(read, sample).problems[0]?.cause).toMatch(/^unknown .*"(five|perhaps)"/);
  });
});

describe('the gate against guessing', () => {
  it('knows the answer of every built-in prediction, and the page does not', () => {
    for (const { lesson, proofs } of lessons) {
      for (const { id, predict } of lesson.steps.filter((step) => step.predict)) {
        expect(proofs.outcomes?.[id], `${lesson.id}/${id}`).toBeDefined();
        expect(predict).not.toHaveProperty('answer');
      }
    }
  });

  const bank = readQuestions(folder.read, 'KCNA', new Problems());
  it.for([...lessonSets(lessons), ...bankSets(bank)])(
    'passes the $name',
    async (set, { annotate }) => {
      const [best] = Object.entries(set.strategies)
        .map(([name, strategy]) => ({ name, ...scoreStrategy(strategy, set.questions) }))
        .toSorted((a, b) => b.score - a.score);
      await annotate(`${best.name}: ${best.score.toFixed(1)}%, chance ${best.chance.toFixed(1)}%`);
      expect(set.questions.length).toBeGreaterThan(100);
      expect(checkGuessing(set)).toEqual([]);
    },
  );

  it.each([
    [5, 5, true],
    [11, 20, true],
    [9, 9, false],
    [41, 100, true],
    [42, 100, false],
  ])('if the first of three is right in %i of %i, passing is %s', (first, count, passes) => {
    const questions = Array.from({ length: count }, (_, at) => ({
      ...{ id: `q-${at}`, place: { file: 'en.md', line: 1 }, text: [], options: [[], [], []] },
      right: at < first ? 0 : 1 + (at % 2),
    }));
    const problems = checkGuessing({ name: 'quizzes', questions, strategies: positionStrategies });
    expect(problems.length === 0).toBe(passes);
  });

  it('warns about a folder in which the largest number is always right', () => {
    const root = mkdtempSync(join(tmpdir(), 'kubarium-guessing-'));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const text = textAt(`${sample}/lesson.yaml`).replace('after: 10s', 'answer: three');
    for (let at = 0; at < 20; at += 1) {
      const id = `copy-${at}`;
      cpSync(`tests/fixtures/lessons/${sample}`, join(root, id), { recursive: true });
      writeFileSync(join(root, id, 'lesson.yaml'), text.replace(`id: ${sample}`, `id: ${id}`));
    }
    const causes = checkFolder(root)
      .warnings.map(({ cause }) => cause)
      .join('\n');
    for (const language of ['English', 'Chinese'])
      expect(causes).toContain(`the largest number scores 100.0% in 20 ${language} predictions`);
  });

  it('fails an exam whose right options are the longest', () => {
    const read = (path: string) => {
      if (!path.startsWith('practice/questions/K')) return folder.read(path);
      const text = new TextDecoder().decode(folder.read(path));
      return bytesOf(text.replaceAll(/(?<=right:\n +en: ).*/g, 'long '.repeat(30)));
    };
    expect(checkExam(read, 'kcna').problems[0]?.cause).toContain(
      'the longest option scores 100.0%',
    );
  });
});

import { describe, expect, it } from 'vitest';
import { lastLines, markTableRows, namedLines, outputStart } from './output.ts';

const $ = 'learner@laptop:~$ ';
const startOf = (lines: readonly string[], prompt?: string): number =>
  outputStart((index) => lines[index] ?? '', lines.length, prompt);

describe("the start of the last command's output", () => {
  it.each([$, 'root@worker-1:/etc# ', '[root@cp ~]# ', '/ # ', 'bash-5.2$ ', `10.0.0.1${$}`])(
    'is after the prompt %j',
    (prompt) => expect(startOf([`${$}ls`, 'a', `${prompt}cat a`, '# note', '$ b'])).toBe(3),
  );
  it('is after a prompt that the user has set', () => {
    expect(startOf([`${$}PS1='% '`, '% ls', 'a'], '% ')).toBe(2);
  });
  it('stays after Enter on an empty line', () => {
    expect(startOf([`${$}ls`, 'a', $])).toBe(1);
  });
  it("is after a here-document, but before curl's request", () => {
    expect(startOf([`${$}cat <<END`, '> a', '> END', 'a'])).toBe(3);
    expect(startOf([`${$}curl -v web`, '> GET /'])).toBe(1);
  });
  it('is the first line if the command is no longer kept', () => {
    expect(startOf(['a', 'b'])).toBe(0);
  });
});

it('tables are told from errors, fields and commands', () => {
  const lines = [
    [true, 'NAME   AGE'],
    [true, 'web    5s'],
    [false, `${$}kubectl  describe  pod`],
    [false, 'Name:      web'],
    [false, 'Message:   The node was low on memory.'],
    [true, '  Type    Reason  Message'],
    [true, '  Normal  Pulled  Pulled the image'],
    [false, "error: 'app' already has a value (debug), and --overwrite is false"],
  ] as const;
  expect(markTableRows(lines.map(([, text]) => text))).toEqual(lines.map(([isRow]) => isRow));
});

it.each([
  ['', ''],
  ['a', 'a'],
  ['\na', '\na'],
  ['a\nb\nc', 'b\nc'],
  ['a\nb\n', 'b\n'],
  ['\n\n', '\n'],
])('the last two lines of %j are %j', (text, expected) => {
  expect(lastLines(text, 2)).toBe(expected);
});

describe('the lines that a task names', () => {
  const summary = ['Summary:', '  Average:     0.4 secs', '  Requests/sec: 9.9', '  Total: 10'];
  it('are those with one of its words before a value', () => {
    expect(namedLines(summary, ['Requests/sec', 'Summary', 'Average', 'hey'])).toEqual([
      'Average: 0.4 secs',
      'Requests/sec: 9.9',
    ]);
  });
  it('leave out a name that several lines have', () => {
    expect(namedLines(['name: a', '  name: b'], ['name'])).toEqual([]);
  });
});

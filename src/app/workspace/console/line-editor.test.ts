import { describe, expect, it } from 'vitest';
import { applyCompletion, formatColumns } from '../../../lib/terminal/tab-completion.ts';
import { LineEditor } from './line-editor.ts';

/** Feeds keys to a line editor. Returns its text, with `|` at the cursor. */
function play(keys: readonly string[], history: readonly string[] = []): string {
  const editor = new LineEditor(history);
  for (const key of keys) editor.key(key);
  const { text, cursor } = editor.line;
  return `${text.slice(0, cursor)}|${text.slice(cursor)}`;
}

const UP = '\x1b[A';
const DOWN = '\x1b[B';
const LEFT = '\x1b[D';

describe('editing keys', () => {
  it.each([
    ['types', ['kubectl'], 'kubectl|'],
    ['goes left and inserts', ['gt', LEFT, 'e'], 'ge|t'],
    ['Ctrl-A goes to the start', ['get', '\x01', 'k '], 'k |get'],
    ['Ctrl-E goes to the end', ['get', '\x01', '\x05', 's'], 'gets|'],
    ['Ctrl-U erases to the start', ['get pods', LEFT, '\x15'], '|s'],
    ['Ctrl-K erases to the end', ['get pods', LEFT, '\x0b'], 'get pod|'],
    ['Ctrl-W erases a word', ['get pods', '\x17'], 'get |'],
    ['Ctrl-Y brings back what was erased', ['get pods', '\x17', '\x19'], 'get pods|'],
    ['Backspace', ['gett', '\x7f'], 'get|'],
    ['Delete', ['get', '\x01', '\x1b[3~'], '|et'],
    ['Ctrl-D deletes where there is text', ['get', '\x01', '\x04'], '|et'],
    ['Alt-B and Alt-F walk words', ['get pods', '\x1bb', '\x1bb', '\x1bf'], 'get| pods'],
    ['Backspace takes a whole emoji', ['hi 🐳👩‍💻', '\x7f'], 'hi 🐳|'],
    ['goes left and right over whole emoji', ['🐳👍🏽', LEFT, LEFT, '\x1b[C'], '🐳|👍🏽'],
    ['Delete takes a whole letter', ['🐳你好', '\x01', '\x1b[3~', '\x1b[3~'], '|好'],
    ['Alt-Backspace stops at punctuation', ['cd /a/b', '\x1b\x7f'], 'cd /a/|'],
    ['Alt-D erases the next word', ['get pods', '\x01', '\x1bd'], '| pods'],
    ['Ctrl-Y brings back consecutive erasures', ['a b c', '\x17', '\x17', '\x19'], 'a b c|'],
    ['Ctrl-T swaps the last two characters', ['gte', '\x14'], 'get|'],
    ['Ctrl-T swaps around the cursor', ['egt', LEFT, LEFT, '\x14'], 'ge|t'],
    ['Ctrl-_ undoes typing, then an erasure', ['a b', '\x17', 'x', 'y', '\x1f', '\x1f'], 'a b|'],
    ['Alt-. inserts the last word', ['echo "a b"\r', 'x ', '\x1b.'], 'x "a b"|'],
    ['Alt-. again takes an older command', ['ls a\rls>b\r', 'x ', '\x1b.', '\x1b_'], 'x a|'],
    ['Alt-. starts again after typing', ['ls a\rls>b\r', '\x1b.', ' ', '\x1b.'], 'b b|'],
    ['a pasted <<- loses its leading tabs', ['cat <<-E\r\n\ta\r\n\tE'], 'E|'],
    ['unknown sequences do nothing', ['a', '\x1b[25~'], 'a|'],
  ])('%s', (_, keys, expected) => {
    expect(play(keys)).toBe(expected);
  });
});

describe('history', () => {
  const history = ['kubectl get pods', 'kubectl get nodes'];

  it.each([
    ['up: the newest', [UP], 'kubectl get nodes|'],
    ['up, up: the one before', [UP, UP], 'kubectl get pods|'],
    ['up past the oldest stays', [UP, UP, UP], 'kubectl get pods|'],
    ['down again: what was being typed', ['ls', UP, DOWN], 'ls|'],
    ['Ctrl-R finds', ['\x12', 'pods'], 'kubectl get |pods'],
    ['Ctrl-R twice finds an older one', ['\x12', 'get', '\x12'], 'kubectl |get pods'],
    ['Ctrl-G leaves the search', ['\x12', 'pods', '\x07'], '|'],
  ])('%s', (_, keys, expected) => {
    expect(play(keys, history)).toBe(expected);
  });

  it('stores a repeated line once, and no empty lines', () => {
    const editor = new LineEditor();
    for (const key of ['ls', '\r', 'ls', '\r', '\r', 'pwd', '\r']) editor.key(key);
    expect(editor.history).toEqual(['ls', 'pwd']);
  });
});

describe('returned actions', () => {
  it('Enter sends the line and clears it', () => {
    const editor = new LineEditor();
    editor.key('ls');
    expect(editor.key('\r')).toEqual({ do: 'send', lines: ['ls'] });
    expect(editor.line.text).toBe('');
  });

  it('a multi-line paste sends all lines but the last, which stays editable', () => {
    const editor = new LineEditor();
    expect(editor.key('cat <<EOF\r\na: 1\r\n\tb: 2\nEOF')).toEqual({
      do: 'send',
      lines: ['cat <<EOF', 'a: 1', '  b: 2'],
    });
    expect(editor.line.text).toBe('EOF');
  });

  it('converts Unicode spaces pasted from a web page to ordinary spaces', () => {
    const editor = new LineEditor();
    expect(editor.key('kubectl\u00a0get\u3000pods\u200b\r')).toEqual({
      do: 'send',
      lines: ['kubectl get pods'],
    });
  });

  it.each([
    ['\x03', 'interrupt'],
    ['\x04', 'end-of-file'],
    ['\t', 'complete'],
    ['\x0c', 'clear'],
  ])('%j: %s', (key, action) => {
    expect(new LineEditor().key(key).do).toBe(action);
  });
});

describe('completion', () => {
  it.each([
    ['one candidate finishes the word', 'kubectl ge', ['get'], 'kubectl get ', []],
    ['what all share', 'kubectl de', ['describe', 'delete'], 'kubectl de', ['describe', 'delete']],
    ['goes as far as they agree', 'k get po', ['pods', 'podtemplates'], 'k get pod', []],
    ['an open word gets no blank', 'k get -o', ['-ojsonpath='], 'k get -ojsonpath=', []],
    ['nothing found, nothing changed', 'xyz', [], 'xyz', []],
  ])('%s', (_, text, candidates, line, choices) => {
    const from = text.lastIndexOf(' ') + 1;
    const got = applyCompletion({ text, cursor: text.length }, { from, candidates });
    expect(got.line.text).toBe(line);
    expect(got.choices).toEqual(choices);
  });

  it('lists choices down the columns', () => {
    expect(formatColumns(['get', 'describe', 'delete'], 24)).toBe('get       delete\ndescribe');
  });
});

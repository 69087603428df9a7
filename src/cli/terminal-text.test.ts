import { expect, test } from 'vitest';
import { printable, printableJson, wrapText } from './terminal-text.ts';

const hostile = 'a\u001b[2J\r\u009b\u007f\u202eb\nc';

test('printable replaces every control character except line feeds', () => {
  expect(printable(hostile)).toBe('a?[2J????b\nc');
});

test('printableJson escapes them, and keeps the value', () => {
  const json = printableJson({ hostile });
  expect(json).toMatch(/^[\n -~]+$/);
  expect(JSON.parse(json)).toEqual({ hostile });
});

test('wrapText breaks between words, and keeps a long one whole', () => {
  expect(wrapText('one two three seventeen', 7)).toEqual(['one two', 'three', 'seventeen']);
});

test('wrapText does not break a command', () => {
  expect(wrapText('run `kubectl get pods`. Done', 20)).toEqual([
    'run',
    '`kubectl get pods`.',
    'Done',
  ]);
});

test('wrapText counts a wide character twice, and starts no line with its full stop', () => {
  const [sign, stop] = ['\u4e00', '\u3002'];
  expect(wrapText(sign.repeat(3) + stop, 6)).toEqual([sign + sign, sign + stop]);
});

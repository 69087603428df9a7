import { expect, test } from 'vitest';
import { findIgnored } from './ignored-files.ts';

function ignoredOf(rules: Record<string, string>, paths: string): string {
  const files = [...Object.entries(rules), ...paths.split(' ').map((path) => [path, ''] as const)];
  return [...findIgnored(files.map(([path, text]) => ({ path, text })))].join(' ');
}

test('the rules of a subfolder override those above, and apply only inside it', () => {
  const rules = { 'a/.gitignore': '*.log\n/top.txt\n', 'a/b/.gitignore': '!kept.log\nown.txt\n' };
  expect(
    ignoredOf(rules, 'x.log a/x.log a/top.txt a/own.txt a/b/top.txt a/b/kept.log a/b/own.txt'),
  ).toBe('a/x.log a/top.txt a/b/own.txt');
});

test('nothing in an ignored folder can be included again', () => {
  const rules = { '.gitignore': 'private/\n', 'private/.gitignore': '!a.txt\n' };
  expect(ignoredOf(rules, 'private/a.txt b/private')).toBe('private/.gitignore private/a.txt');
});

test('rules may have a byte order mark and CRLF', () => {
  expect(ignoredOf({ '.gitignore': '\ufeffa.txt\r\nb.txt\r\n' }, 'a.txt b.txt c.txt')).toBe(
    'a.txt b.txt',
  );
});

test('keys and .env are ignored without a rule, unless one includes them', () => {
  expect(ignoredOf({ '.gitignore': '!demo.key' }, 'a/.env tls.key demo.key')).toBe(
    'a/.env tls.key',
  );
});

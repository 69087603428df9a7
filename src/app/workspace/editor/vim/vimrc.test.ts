import { expect, it } from 'vitest';
import { Options } from './options.ts';
import { argumentCommands, readAutocommand, readVimrc } from './vimrc.ts';

it('reads a vimrc with a byte order mark, CRLF, comments and continued lines', () => {
  expect(readVimrc('\ufeffset nu\r\n\r\n  " tabs\r\nset ts=2\r\n  \\ sw=2')).toEqual([
    'set nu',
    'set ts=2 sw=2',
  ]);
});

it('leaves out the commands inside a block', () => {
  const text = 'function! F()\nif a\n%d\nendif\nq\nendfunction\nif b | q | endif\nset et';
  expect(readVimrc(text)).toEqual(['function! F()', 'if b | q | endif', 'set et']);
});

it('matches an autocommand by file type or by name, and rejects other events', () => {
  expect(readAutocommand('Filetype yml,yaml setl et')).toMatchObject({
    subject: 'type',
    command: 'setl et',
  });
  const { pattern } = readAutocommand('BufRead,BufNewFile *.{yml,yaml},config set et');
  expect(
    ['a.yml', '.kube/config', 'a.yaml.bak', 'myconfig'].map((name) => pattern.test(name)),
  ).toEqual([true, true, false, false]);
  expect(() => readAutocommand('BufWritePre * %d')).toThrow('BufWritePre');
});

it('finds the commands among the arguments', () => {
  expect(argumentCommands(['+12', '-c', 'set nu', '+', 'a.yaml'])).toEqual(['12', 'set nu', '$']);
});

it('restores the indentation options after paste', () => {
  const options = new Options();
  for (const argument of ['et', 'invai', 'sts:2', 'sts+=2', 'paste']) options.set(argument);
  expect(options.listChanged()).toEqual(['paste']);
  options.set('paste!');
  expect(options.listChanged()).toEqual(['autoindent', 'expandtab', 'softtabstop=4']);
});

it.each([
  ['tabspot=2', 'E518'],
  ['constructor', 'E518'],
  ['ts=two', 'E521'],
  ['ts=0', 'E487'],
  ['et=2', 'E474'],
  ['nots', 'E474'],
])(':set %s fails with %s', (argument, code) => {
  expect(() => new Options().set(argument)).toThrow(code);
});

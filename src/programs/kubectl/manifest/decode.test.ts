import { expect, it } from 'vitest';
import { decodeDocuments } from './decode.ts';

const read = (text: string) => {
  const { objects, error } = decodeDocuments(text, 'a.yaml');
  return { names: objects.map(({ metadata }) => (metadata as { name: string }).name), error };
};

it('splits documents at lines of three dashes, which may have a comment', () => {
  const text = '---\n# nothing\n--- # one\r\nkind: A\r\nmetadata: {name: a}\n---\n---\n';
  expect(read(`${text}kind: B\nmetadata:\n  name: b\n...\n`)).toEqual({ names: ['a', 'b'] });
});

it('rejects a separator followed by content, and drops the document before it', () => {
  const head = 'kind: A\nmetadata: {name: a}\n---\nkind: B\nmetadata: {name: b}\n';
  const { names, error } = read(`${head}--- {kind: C}\n`);
  expect(names).toEqual(['a']);
  expect(error?.message).toBe(
    'error: error parsing a.yaml: invalid Yaml document separator: {kind: C}',
  );
});

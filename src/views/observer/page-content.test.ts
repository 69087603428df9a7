import { expect, test } from 'vitest';
import { textOf } from '../../kernel/bytes.ts';
import { contentOf, partViews } from './page-content.ts';

const sent = (body: string, type?: string) =>
  contentOf({
    url: 'web',
    status: 200,
    reason: 'OK',
    headers: type === undefined ? {} : { 'content-type': type },
    body,
  });

test('classifies response bodies as browsers do', () => {
  expect(sent('<h1>Hi</h1>')).toMatchObject({ form: 'html', type: 'text/html' });
  expect(sent('This is v1\n')).toMatchObject({ form: 'text', text: 'This is v1\n' });
  expect(sent('{"a":1}', 'application/json')).toMatchObject({ form: 'text' });
  expect(sent('<b>', 'text/plain; charset=utf-8')).toMatchObject({ form: 'text', text: '<b>' });
  expect(sent('\0\x01')).toEqual({ form: 'file', type: 'application/octet-stream', bytes: 2 });
  expect(sent('x'.repeat(3_000_000), 'text/html')).not.toHaveProperty('text');
});

test('takes the charset from the header or a meta tag, and otherwise UTF-8', () => {
  const latin = textOf(Uint8Array.of(0x47, 0x72, 0xfc, 0xdf, 0x65));
  expect(sent(latin, 'text/plain; charset=iso-8859-1').text).toBe('Grüße');
  expect(sent(latin, 'text/plain').text).toBe('Gr��e');
  expect(sent('O\udc92Neil', 'text/plain; charset=windows-1252').text).toBe('O’Neil');
  const chinese = textOf(Uint8Array.of(0xc4, 0xe3, 0xba, 0xc3));
  const page = `<meta charset="gbk">${chinese}`;
  expect(sent(page, 'text/html').text).toBe('<meta charset="gbk">你好');
  expect(sent('你好', 'text/html; charset=no-such').text).toBe('你好');
});

test('converts images to data URLs up to the size limit', () => {
  const image = (reference: string, size: number) =>
    ({ kind: 'image', reference, type: 'image/png', body: 'x'.repeat(size) }) as const;
  const views = partViews([image('a', 3), image('b', 3_000_000)]);
  expect(views).toEqual([{ kind: 'image', reference: 'a', text: 'data:image/png;base64,eHh4' }]);
});

import { expect, test } from 'vitest';
import { decodeForm, encodeForm, pressButton } from './html-form.ts';

const page = {
  url: 'http://shop.example/a/page?old=1',
  body: `<form><input name=q value="a &amp; b"><input type=checkbox name=all>
    <select name=size><option>S<option value=m selected>M</select><button>Find</button></form>
    <input name=outside>
    <form method=post action="../save"><input type=hidden name=id value=7><input type=password name=key>
    <input type=submit value=Save><button name=draft value=yes>Keep</button></form>`,
};
const posted = (body: string) => ({ url: 'http://shop.example/save', method: 'POST', body });

test.each([
  ['Find', {}, { url: 'http://shop.example/a/page?q=a+%26+b&size=m' }],
  ['Save', { key: '密=(1)' }, posted('id=7&key=%E5%AF%86%3D%281%29')],
  ['Keep', {}, posted('id=7&key=&draft=yes')],
  ['Save', { q: 'of another form' }, undefined],
  ['Missing', {}, undefined],
])('pressing %s with %j sends %j', (label, fields, request) =>
  expect(pressButton(page, label, fields)).toEqual(request),
);

test('decodes what it encodes, and keeps a malformed escape', () => {
  const fields = [['a b', '1+1=2 & 100%']] as const;
  expect(decodeForm(encodeForm(fields))).toEqual(fields);
  expect(decodeForm('a=%zz&b')).toEqual([
    ['a', '%zz'],
    ['b', ''],
  ]);
});

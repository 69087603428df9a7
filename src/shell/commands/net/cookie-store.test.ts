import { expect, test } from 'vitest';
import { httpResponse } from '../../../host/net/http.ts';
import { CookieStore } from './cookie-store.ts';
import { parseUrl, type WebAddress } from '../../../lib/web/url.ts';

test.each([
  ['a=1', 'shop:81/app/cart', 0, 'a=1'],
  ['a=1', 'shop/other', 0, undefined],
  ['a=1', 'shop/application', 0, undefined],
  ['a=1', 'blog/app/', 0, undefined],
  ['a=1; Path=/', 'shop/other', 0, 'a=1'],
  ['a=1; Max-Age=60', 'shop/app/', 59, 'a=1'],
  ['a=1; Max-Age=60', 'shop/app/', 60, undefined],
])('"%s" from shop/app/login is sent to %s after %i s as %s', (header, url, seconds, sent) => {
  const site = { clock: 1_000_000 };
  const store = new CookieStore(site);
  const response = httpResponse(200, '', { 'Set-Cookie': header });
  store.takeFrom(response, {}, parseUrl('shop/app/login') as WebAddress);
  site.clock += seconds * 1000;
  expect(store.addTo({}, parseUrl(url) as WebAddress)['cookie']).toBe(sent);
});

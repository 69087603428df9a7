/** User-supplied text in HTTP headers is encoded or sanitised, and never breaks the response. */
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { ApiLink } from '../../src/cli/bridge/api-link.ts';
import { createBridge } from '../../src/cli/bridge/bridge.ts';
import type { ApiRequest, ApiResponse } from '../../src/k8s/client/wire.ts';

/** Starts a bridge whose API server gives the same response to every request. */
async function answering(response: ApiResponse, isStream = false) {
  const requests: ApiRequest[] = [];
  const link: ApiLink = {
    open: (onMessage) => ({
      send: (message) => {
        if (message.type !== 'request') return;
        requests.push(message.request);
        onMessage({
          type: 'response',
          id: message.id,
          response,
          ...(isStream ? { isStream } : {}),
        });
        if (isStream) onMessage({ type: 'end', id: message.id });
      },
      close: () => undefined,
    }),
  };
  const bridge = createBridge(link);
  await new Promise<void>((resolve) => bridge.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    bridge.closeAllConnections();
    bridge.close();
  });
  const url = `http://127.0.0.1:${(bridge.address() as AddressInfo).port}/api/v1/pods`;
  return { url, requests };
}

/** Decodes a header as UTF-8. fetch returns one character per byte. */
const textOf = (value: string | null): string =>
  Buffer.from(value ?? '', 'latin1').toString('utf8');

test.each([
  ['a typographic apostrophe', '299 - "that name isn’t nice"', '299 - "that name isn’t nice"'],
  ['Chinese', '299 - "名字不好"', '299 - "名字不好"'],
  ['a letter of Latin-1', '299 - "é"', '299 - "é"'],
  ['a line break', 'one\r\nx-made-up: yes\u0000', 'one x-made-up: yes'],
])('a Warning header with %s arrives as one valid header', async (_, warning, expected) => {
  for (const isStream of [false, true]) {
    const { url } = await answering({ status: 201, headers: { warning }, body: '' }, isStream);
    const answer = await fetch(url);
    expect(answer.status).toBe(201);
    expect(textOf(answer.headers.get('warning'))).toBe(expected);
    expect(answer.headers.get('x-made-up')).toBeNull();
  }
});

test('invalid header names from a proxied server are dropped, and an invalid status becomes 502', async () => {
  const headers = { 'no name': 'x', trailer: 'x-later', 'x-good': 'yes' };
  const { url } = await answering({ status: 42, headers, body: 'hello' });
  const answer = await fetch(url);
  expect([answer.status, answer.headers.get('x-good'), await answer.text()]).toEqual([
    502,
    'yes',
    'hello',
  ]);
});

test('request headers are decoded as UTF-8', async () => {
  const { url, requests } = await answering({ status: 200, body: '' });
  const bytes = Buffer.from('安妮', 'utf8').toString('latin1');
  await fetch(url, { headers: { 'impersonate-user': bytes } });
  expect(requests[0]?.headers?.['impersonate-user']).toBe('安妮');
});

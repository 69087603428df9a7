/** What users write gets into headers: each answer arrives whole, and nobody else notices. */
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { ApiLink } from '../../src/cli/bridge/api-link.ts';
import { createBridge } from '../../src/cli/bridge/bridge.ts';
import type { ApiRequest, ApiResponse } from '../../src/k8s/client/wire.ts';

/** An API server that gives one answer to all. */
async function answering(response: ApiResponse, isStream = false) {
  const requests: ApiRequest[] = [];
  const link: ApiLink = {
    open: (hear) => ({
      send: (message) => {
        if (message.type !== 'request') return;
        requests.push(message.request);
        hear({ type: 'response', id: message.id, response, ...(isStream ? { isStream } : {}) });
        if (isStream) hear({ type: 'end', id: message.id });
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

/** A header's bytes are UTF-8; fetch shows each as a character. */
const textOf = (value: string | null): string =>
  Buffer.from(value ?? '', 'latin1').toString('utf8');

test.each([
  ['a typographic apostrophe', '299 - "that name isn’t nice"', '299 - "that name isn’t nice"'],
  ['Chinese', '299 - "名字不好"', '299 - "名字不好"'],
  ['a letter of Latin-1', '299 - "é"', '299 - "é"'],
  ['a line of its own', 'one\r\nx-made-up: yes\u0000', 'one x-made-up: yes'],
])('a warning with %s', async (_, warning, heard) => {
  for (const isStream of [false, true]) {
    const { url } = await answering({ status: 201, headers: { warning }, body: '' }, isStream);
    const answer = await fetch(url);
    expect(answer.status).toBe(201);
    expect(textOf(answer.headers.get('warning'))).toBe(heard);
    expect(answer.headers.get('x-made-up')).toBeNull();
  }
});

test('what a proxied server calls a header, or a status', async () => {
  const headers = { 'no name': 'x', trailer: 'x-later', 'x-good': 'yes' };
  const { url } = await answering({ status: 42, headers, body: 'hello' });
  const answer = await fetch(url);
  expect([answer.status, answer.headers.get('x-good'), await answer.text()]).toEqual([
    502,
    'yes',
    'hello',
  ]);
});

test('a name that a client writes in UTF-8 is read as it was meant', async () => {
  const { url, requests } = await answering({ status: 200, body: '' });
  const bytes = Buffer.from('安妮', 'utf8').toString('latin1');
  await fetch(url, { headers: { 'impersonate-user': bytes } });
  expect(requests[0]?.headers?.['impersonate-user']).toBe('安妮');
});

import { expect, test } from 'vitest';
import { toolAlternativeAt, toolAlternatives } from './tool-alternatives.ts';

test.each([
  ['easy-rsa.tar.gz', 'easyrsa'],
  ['EasyRSA-3.2.1.tgz', 'easyrsa'],
  ['kind-linux-amd64', 'kind'],
  ['kompose-darwin-arm64', 'kompose'],
  ['cosign_2.4.1_amd64.deb', 'cosign'],
  ['latest/telepresence?a=b/c', 'telepresence'],
])('%s gets the advice for %s', (file, tool) => {
  expect(toolAlternativeAt(`https://example.org/${file}`)).toBe(toolAlternatives[tool]);
});

test.each(['kind/deploy.yaml', 'kind-3-nodes.yaml', 'kindle.zip', 'cosign.pub', 'constructor'])(
  '%s is not a tool',
  (file) => {
    expect(toolAlternativeAt(`https://example.org/${file}`)).toBeUndefined();
  },
);

import { expect, test } from 'vitest';
import { Files } from '../../host/files/files.ts';
import { httpRequest } from '../../host/net/http.ts';
import { blobDigestOf } from '../../host/runtime/layer.ts';
import { handleApiRequest } from './api.ts';
import { RegistryStorage } from './storage.ts';

const digest = blobDigestOf('{}');
const manifest = JSON.stringify({ schemaVersion: 2, config: { digest, size: 2 }, layers: [] });
const revision = blobDigestOf(manifest);

test('the registry follows the distribution API from an upload to a deletion', () => {
  const files = new Files();
  const server = {
    config: {
      address: '',
      root: '/data',
      mayDelete: true,
      isReadOnly: false,
      hasSecret: true,
      headers: {},
      htpasswd: undefined,
    },
    storage: new RegistryStorage(files, '/data'),
    isV3: false,
    newUploadId: () => 'u1',
  };
  const steps: readonly (readonly [request: string, body: string, status: number, text: string])[] =
    [
      ['PUT a/web/manifests/v1', manifest, 400, 'MANIFEST_BLOB_UNKNOWN'],
      ['POST a/web/blobs/uploads/', '', 202, ''],
      [`PUT a/web/blobs/uploads/u1?digest=${digest}`, 'other', 400, 'DIGEST_INVALID'],
      ['PATCH a/web/blobs/uploads/u1', '{', 404, 'BLOB_UPLOAD_UNKNOWN'],
      ['POST a/web/blobs/uploads/', '', 202, ''],
      ['PATCH a/web/blobs/uploads/u1', '{', 202, ''],
      [`PUT a/web/blobs/uploads/u1?digest=${digest}`, '}', 201, ''],
      ['PUT a/web/manifests/v1', 'null', 400, 'MANIFEST_INVALID'],
      ['PUT a/web/manifests/v1', manifest, 201, ''],
      [`GET a/web/manifests/${revision}`, '', 200, manifest],
      [`GET b/blobs/${digest}`, '', 404, 'BLOB_UNKNOWN'],
      [`POST b/blobs/uploads/?from=a/web&mount=${digest}`, '', 201, ''],
      ['PUT b/manifests/v1', manifest, 201, ''],
      ['GET _catalog', '', 200, '["a/web","b"]'],
      ['GET _catalog?last=a/web&n=1', '', 200, '["b"]'],
      ['GET c/tags/list', '', 404, 'NAME_UNKNOWN'],
      ['PUT ../x/manifests/v1', manifest, 404, 'page not found'],
      ['DELETE b/manifests/v1', '', 400, 'DIGEST_INVALID'],
      [`DELETE b/manifests/${revision}`, '', 202, ''],
      ['GET b/tags/list', '', 200, '"tags":null'],
      ['GET a/web/tags/list', '', 200, '"tags":["v1"]'],
    ];
  for (const [line, body, status, text] of steps) {
    const [method = '', path] = line.split(' ');
    const response = handleApiRequest(server, httpRequest(method, `/v2/${path}`, {}, body));
    expect([line, response.status, response.body]).toEqual([
      line,
      status,
      expect.stringContaining(text),
    ]);
  }
  const hex = digest.slice(7);
  expect(files.read(`/data/docker/registry/v2/blobs/sha256/${hex.slice(0, 2)}/${hex}/data`)).toBe(
    '{}',
  );
});

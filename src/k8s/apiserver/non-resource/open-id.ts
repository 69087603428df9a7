/**
 * OpenID discovery: the issuer and key for verifying ServiceAccount tokens. The key is a
 * placeholder, because tokens are not signed with RSA here. Follows
 * pkg/serviceaccount/openidmetadata.go and pkg/routes/openidmetadata.go.
 */
import { keyIdOf } from '../../client/service-account-token.ts';
import { base64UrlLetters } from '../../../lib/formats/base64.ts';
import { fnv32a } from '../../../api/names.ts';
import type { ApiResponse } from '../../client/wire.ts';
import type { RequestContext } from '../request-context.ts';

const configuration = '/.well-known/openid-configuration';
const keys = '/openid/v1/jwks';

export const openIdPaths: readonly string[] = [configuration, keys];

export function openId({ request, server }: RequestContext): ApiResponse | undefined {
  if (request.path === configuration) {
    const { advertiseAddress, securePort, serviceAccountIssuer } = server.options;
    return cacheableResponse('application/json', {
      issuer: serviceAccountIssuer,
      jwks_uri: `https://${advertiseAddress}:${securePort}${keys}`,
      response_types_supported: ['id_token'],
      subject_types_supported: ['public'],
      id_token_signing_alg_values_supported: ['RS256'],
    });
  }
  if (request.path !== keys) return undefined;
  const list = server.options.tokenKeys.map(keyIdOf).map((kid) => ({
    use: 'sig',
    kty: 'RSA',
    kid,
    alg: 'RS256',
    n: modulus(kid),
    e: 'AQAB',
  }));
  return cacheableResponse('application/jwk-set+json', { keys: list });
}

const cacheableResponse = (type: string, body: ApiResponse['body']): ApiResponse => ({
  status: 200,
  headers: { 'content-type': type, 'cache-control': 'public, max-age=3600' },
  body,
});

/** Returns a fake modulus of 2,048 bits in base64url. */
function modulus(keyId: string): string {
  let text = '';
  for (let i = 0; i < 342; i++) text += base64UrlLetters[fnv32a(`${keyId}/${i}`) % 64];
  return text;
}

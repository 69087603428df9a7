/**
 * OpenID discovery: the issuer and key for verifying ServiceAccount tokens. The key is a
 * placeholder, because tokens are not signed with RSA here. Follows
 * pkg/serviceaccount/openidmetadata.go and pkg/routes/openidmetadata.go.
 */
import { base64UrlLetters } from '../../../lib/base64.ts';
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
  const key = {
    use: 'sig',
    kty: 'RSA',
    kid: 'kubarium-sa-key',
    alg: 'RS256',
    n: modulus(),
    e: 'AQAB',
  };
  return cacheableResponse('application/jwk-set+json', { keys: [key] });
}

const cacheableResponse = (type: string, body: ApiResponse['body']): ApiResponse => ({
  status: 200,
  headers: { 'content-type': type, 'cache-control': 'public, max-age=3600' },
  body,
});

/** Returns a fake modulus of 2,048 bits in base64url. */
function modulus(): string {
  let text = '';
  for (let i = 0; i < 342; i++) text += base64UrlLetters[fnv32a(`kubarium-sa-key/${i}`) % 64];
  return text;
}

/**
 * `kubeadm token`: manages the bootstrap tokens for joining. Follows cmd/kubeadm/app/cmd/token.go.
 */
import { decodeBase64 } from '../../../lib/formats/base64.ts';
import { shortHumanDuration } from '../../../api/duration.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import type { Secret } from '../../../api/types.gen.ts';
import type { Process } from '../../../host/index.ts';
import { isOk } from '../../../k8s/client/index.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import {
  bootstrappers,
  type BootstrapToken,
  defaultToken,
  tokenSecret,
} from '../phases/bootstrap-token.ts';
import {
  loadAdminKubeconfig,
  sendRequest,
  type KubeadmCall,
  errorMessageOf,
  KubeadmError,
} from './call.ts';
import { readConfigurationFile, type TokenEntry } from './configuration-file.ts';
import { joinCommand } from './join-command.ts';
import { printObjects, formatTable, wantsObjects } from './output.ts';
import { fetchClusterConfiguration } from './stored-configuration.ts';
import { parseToken } from './validation.ts';

const secretsPath = '/api/v1/namespaces/kube-system/secrets';
const letters = [...'abcdefghijklmnopqrstuvwxyz0123456789'];

export function randomToken({ site }: Process): string {
  const some = (count: number) =>
    Array.from({ length: count }, () => site.randomFor('id', 'bootstrap token').pick(letters)).join(
      '',
    );
  return `${some(6)}.${some(16)}`;
}

/** Converts a token of the configuration file, and fills in its defaults. */
export function tokenOf(
  { process }: KubeadmCall,
  { token = randomToken(process), ttl = '24h0m0s', expires, ...rest }: TokenEntry,
): BootstrapToken {
  const expiresAt = parseTime(expires ?? '');
  if (expires !== undefined && expiresAt === undefined)
    throw new KubeadmError(
      `parsing time "${expires}" as "2006-01-02T15:04:05Z07:00": cannot parse "${expires}" as "2006"`,
    );
  return {
    ...defaultToken(parseToken(token)),
    ttlMs: parseGoDuration(ttl) || undefined,
    expiresAt,
    usages: rest.usages ?? ['signing', 'authentication'],
    groups: rest.groups ?? [bootstrappers],
    ...(rest.description === undefined ? {} : { description: rest.description }),
  };
}

/** Returns the tokens to create: those of the `--config` file, or else one from the flags. */
function tokensToCreate(call: KubeadmCall): readonly BootstrapToken[] {
  const mixed = ['description', 'groups', 'ttl', 'usages'].filter((name) => call.hasFlag(name));
  if (call.hasFlag('config') && mixed.length > 0)
    throw new KubeadmError(`can not mix '--config' with arguments [${mixed.join(' ')}]`);
  const entries = readConfigurationFile(call)?.init?.bootstrapTokens ?? [
    {
      ttl: call.stringFlag('ttl'),
      description: call.stringFlag('description'),
      usages: call.hasFlag('usages') ? call.listFlag('usages') : undefined,
      groups: call.hasFlag('groups') ? call.listFlag('groups') : undefined,
    },
  ];
  return entries.map((entry, at) => ({
    ...tokenOf(call, { ...entry, token: (at === 0 && call.words.args[2]) || entry.token }),
    description: entry.description,
  }));
}

export function* createToken(call: KubeadmCall): Coroutine {
  const tokens = tokensToCreate(call);
  const config = loadAdminKubeconfig(call);
  for (const one of tokens) {
    const response = yield* sendRequest(call, config, {
      method: 'POST',
      path: secretsPath,
      headers: { 'content-type': 'application/json' },
      body: tokenSecret(one, call.process.site.clock),
      because: ['kubeadm token create'],
    });
    if (response.status === 409)
      throw new KubeadmError(`a token with id "${one.id}" already exists`);
    if (!isOk(response)) throw new KubeadmError(errorMessageOf(response));
  }
  const [token = ''] = tokens.map(({ id, secret }) => `${id}.${secret}`);
  if (!call.boolFlag('print-join-command')) return call.println(token);
  const { ip, port } = config.server;
  const cluster = yield* fetchClusterConfiguration(call, config);
  const command = joinCommand(call, cluster, { advertiseAddress: ip, bindPort: port }, token);
  const key = call.stringFlag('certificate-key');
  call.println(
    `${command.line} ${key === undefined ? '' : `--control-plane --certificate-key ${key}`}`,
  );
}

export function* listTokens(call: KubeadmCall): Coroutine {
  const query = { fieldSelector: 'type=bootstrap.kubernetes.io/token' };
  const response = yield* sendRequest(call, loadAdminKubeconfig(call), {
    method: 'GET',
    path: secretsPath,
    query,
  });
  if (!isOk(response)) {
    throw new KubeadmError(`failed to list bootstrap tokens: ${errorMessageOf(response)}`);
  }
  const { items } = response.body as unknown as { readonly items: readonly Secret[] };
  const tokens = items.map(tokenIn);
  if (wantsObjects(call)) return printObjects(call, 'BootstrapToken', tokens);
  const rows = tokens.map(({ token, description, expires, usages, groups }) =>
    [
      token,
      expires
        ? shortHumanDuration((parseTime(expires) ?? 0) - call.process.site.clock)
        : '<forever>',
      expires ?? '<never>',
      usages.join() || '<none>',
      description ?? '<none>',
      groups?.join() ?? '<none>',
    ].join('\t'),
  );
  if (rows.length > 0)
    call.println(formatTable(['TOKEN\tTTL\tEXPIRES\tUSAGES\tDESCRIPTION\tEXTRA GROUPS', ...rows]));
}

function tokenIn({ data = {} }: Secret) {
  const field = (name: string) => decodeBase64(data[name] ?? '') || undefined;
  return {
    token: `${field('token-id')}.${field('token-secret')}`,
    description: field('description'),
    expires: field('expiration'),
    usages: ['authentication', 'signing'].filter(
      (usage) => field(`usage-bootstrap-${usage}`) === 'true',
    ),
    groups: field('auth-extra-groups')?.split(','),
  };
}

export function* deleteTokens(call: KubeadmCall): Coroutine {
  const tokens = call.words.args.slice(2);
  const form = '"[a-z0-9]{6}"';
  if (tokens.length === 0) {
    throw new KubeadmError(`missing subcommand; 'token delete' is missing token of form ${form}`);
  }
  for (const token of tokens) {
    const [id = ''] = token.split('.');
    const response = yield* sendRequest(call, loadAdminKubeconfig(call), {
      method: 'DELETE',
      path: `${secretsPath}/bootstrap-token-${id}`,
      because: ['kubeadm token delete'],
    });
    if (!isOk(response)) {
      throw new KubeadmError(
        `failed to delete bootstrap token "${id}": ${errorMessageOf(response)}`,
      );
    }
    call.println(`bootstrap token "${id}" deleted`);
  }
}

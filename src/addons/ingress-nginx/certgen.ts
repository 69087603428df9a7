/**
 * kube-webhook-certgen: `create` stores a CA and a serving certificate in a Secret, and `patch`
 * copies the CA into webhook configurations. Upstream: ingress-nginx, images/kube-webhook-certgen.
 */
import type { Secret, ValidatingWebhookConfiguration } from '../../api/types.gen.ts';
import { Inbox, type Process, type Program, take } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { parseCommandLine } from '../../k8s/client/command-line.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import { ApiClient, type ApiResponse, type Method, isOk } from '../../k8s/client/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { encodeBase64 } from '../../lib/formats/base64.ts';
import type { Json } from '../../lib/json.ts';
import { encodeCertificate } from '../../lib/x509/certificate.ts';
import { derivePublicKey, encodePrivateKey } from '../../lib/x509/keys.ts';
import { backdateMs, signatureOf, yearMs } from '../../lib/x509/verify.ts';
import { certgenFlags } from './settings.ts';

type Flags = ReadonlyMap<string, string>;

export const certgen: Program = {
  name: 'kube-webhook-certgen',
  *main(process) {
    const verb = process.args[1];
    const flags =
      verb === 'create' || verb === 'patch'
        ? parseCommandLine(process.args.slice(1), certgenFlags)
        : `unknown command "${verb ?? ''}" for "kube-webhook-certgen"`;
    if (typeof flags === 'string') {
      process.printError(`Error: ${flags}\n`);
      return 1;
    }
    reportNotSimulated(process, certgenFlags, flags);
    const config = inClusterConfig(process);
    if (typeof config === 'string')
      return log(process, 'fatal', 'error building kubernetes config', config);
    const { server, credential } = config;
    const client = new ApiClient(process, { server, credential, userAgent: certgen.name });
    const secrets = `/api/v1/namespaces/${flags.get('namespace')}/secrets`;
    const found = yield* send(client, 'GET', `${secrets}/${flags.get('secret-name')}`);
    if (found.status === 404) log(process, 'info', 'no secret found', errorOf(found));
    else if (!isOk(found)) return log(process, 'fatal', 'error getting secret', errorOf(found));
    const authority = isOk(found) ? (found.body as unknown as Secret).data?.['ca'] : undefined;
    if (verb === 'patch') return yield* patch(client, flags, authority);
    if (isOk(found)) return log(process, 'info', 'secret already exists');
    log(process, 'info', 'creating new secret');
    const created = yield* send(client, 'POST', secrets, newSecret(process, flags));
    return isOk(created) ? 0 : log(process, 'fatal', 'failed creating secret', errorOf(created));
  },
};

/** Logs a line of JSON. Returns the exit code for its level. */
// oxlint-disable-next-line max-params -- the fields of a line
function log(process: Process, level: 'info' | 'fatal', msg: string, err?: string): number {
  process.printError(
    `${JSON.stringify({ err, level, msg, time: formatTime(process.site.clock) })}\n`,
  );
  return level === 'fatal' ? 1 : 0;
}

const errorOf = ({ body }: ApiResponse): string =>
  typeof body === 'string' ? body : ((body as { message?: string }).message ?? '');

// oxlint-disable-next-line max-params -- the parts of a request
function* send(
  client: ApiClient,
  method: Method,
  path: string,
  body?: object,
): Coroutine<ApiResponse> {
  const inbox = new Inbox<ApiResponse>();
  const request = { method, path, ...(body === undefined ? {} : { body: body as Json }) };
  client.request(request, (response) => inbox.push(response));
  return (yield* take(inbox)) as ApiResponse;
}

function newSecret({ site: { clock }, random }: Process, flags: Flags): object {
  const dates = { notBefore: clock - backdateMs, notAfter: clock + 100 * yearMs };
  const [authorityKey, key] = [random.uuid(), random.uuid()];
  const subject = { commonName: 'nil1', organizations: ['nil1'], ...dates };
  const authority = { ...subject, key: derivePublicKey(authorityKey) };
  const certificate = encodeCertificate({
    ...dates,
    ...signatureOf(authority),
    commonName: 'nil2',
    organizations: ['nil2'],
    key: derivePublicKey(key),
    names: (flags.get('host') ?? '').split(','),
  });
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: flags.get('secret-name') },
    data: {
      ca: encodeBase64(encodeCertificate({ ...authority, ...signatureOf(authority) })),
      [flags.get('cert-name') ?? 'cert']: encodeBase64(certificate),
      [flags.get('key-name') ?? 'key']: encodeBase64(encodePrivateKey(key)),
    },
  };
}

function* patch(client: ApiClient, flags: Flags, caBundle: string | undefined): Coroutine<number> {
  const { process } = client;
  if (caBundle === undefined) {
    const problem = `no secret with '${flags.get('secret-name')}' in '${flags.get('namespace')}'`;
    return log(process, 'fatal', problem);
  }
  const [name, policy] = [flags.get('webhook-name'), flags.get('patch-failure-policy')];
  const patches = (kind: string) => flags.get(`patch-${kind}`) !== 'false';
  log(
    process,
    'info',
    `patching webhook configurations '${name}' mutating=${patches('mutating')}, ` +
      `validating=${patches('validating')}, failurePolicy=${policy ?? ''}`,
  );
  for (const kind of ['validating', 'mutating'].filter(patches)) {
    const path = `/apis/admissionregistration.k8s.io/v1/${kind}webhookconfigurations/${name}`;
    const found = yield* send(client, 'GET', path);
    if (!isOk(found))
      return log(process, 'fatal', `failed getting ${kind} webhook`, errorOf(found));
    const configuration = found.body as unknown as ValidatingWebhookConfiguration;
    const webhooks = configuration.webhooks?.map((hook) => ({
      ...hook,
      clientConfig: { ...hook.clientConfig, caBundle },
      failurePolicy: policy ?? hook.failurePolicy,
    }));
    const updated = yield* send(client, 'PUT', path, { ...configuration, webhooks });
    if (!isOk(updated))
      return log(process, 'fatal', `failed patching ${kind} webhook`, errorOf(updated));
  }
  return log(process, 'info', 'Patched hook(s)');
}

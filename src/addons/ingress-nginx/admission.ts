/**
 * The validating admission webhook, which rejects Ingresses that the controller cannot serve.
 * Upstream: internal/admission/controller, CheckIngress in controller.go, and inspector/.
 */
import { keyOf } from '../../api/object.ts';
import type { Ingress } from '../../api/types.gen.ts';
import type { Connection } from '../../host/index.ts';
import { type ClientMessage, klog } from '../../k8s/client/index.ts';
import { rejectPlainHttp } from '../../k8s/client/tls-port.ts';
import { presentCertificate } from '../../host/net/server-certificate.ts';
import { goQuote } from '../../lib/go/text.ts';
import { decodeCertificate } from '../../lib/x509/certificate.ts';
import { isKeyOf } from '../../lib/x509/keys.ts';
import { handshakeProblem } from '../../lib/x509/verify.ts';
import { type ParsedIngress, annotationsOf } from './annotations.ts';
import { hasBackport, isAtLeast } from './releases.ts';
import { isCanary, pathsOf } from './routes.ts';
import { annotationPrefix, ingressAnnotations } from './settings.ts';
import { type ControllerParts, type IngressStore, notesOf } from './store.ts';

interface AdmissionReview {
  readonly request?: { readonly uid?: string; readonly object?: Ingress };
}

/** Starts the webhook's server, if `--validating-webhook` gives an address. */
export function serveAdmission(parts: ControllerParts, store: IngressStore): void {
  const { process, flags } = parts;
  const address = flags.get('validating-webhook');
  if (!address) return;
  klog(process, 'I', 'nginx.go:339', `"Starting validation webhook" address="${address}"`);
  const received = (payload: unknown, connection: Connection) => {
    const message = payload as ClientMessage;
    if (rejectPlainHttp(payload, connection) || message.type !== 'request') return;
    const respond = (status: number, body: unknown) =>
      connection.send(
        { type: 'response', id: message.id, response: { status, body } },
        String(status),
      );
    const { trust, body } = message.request;
    const read = (flag: string) => process.files.read(flags.get(flag) ?? '') ?? '';
    const certificate = decodeCertificate(read('validating-webhook-certificate'));
    if (certificate === undefined || !isKeyOf(certificate, read('validating-webhook-key')))
      return respond(0, 'remote error: tls: internal error');
    if (presentCertificate(connection, message.request, certificate)) return;
    const problem = trust && handshakeProblem(certificate, trust, process.site);
    if (problem !== undefined) return respond(0, problem);
    const { uid, object } = (body as AdmissionReview | undefined)?.request ?? {};
    if (object?.kind !== 'Ingress') return respond(400, '');
    const response = { uid, ...review(parts, store, object) };
    respond(200, { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response });
  };
  process.net.listen(process, Number(address.split(':').pop()), () => ({ received }));
}

function review(
  { process, version }: ControllerParts,
  store: IngressStore,
  ingress: Ingress,
): object {
  const name = `ingress="${keyOf(ingress)}"`;
  const warnings = pathTypeErrors(ingress, version);
  const result = checkIngress(store, ingress, warnings);
  if (typeof result === 'string') {
    klog(
      process,
      'E',
      'main.go:96',
      `"invalid ingress configuration" err=${goQuote(result)} ${name}`,
    );
    const status = { status: 'Failure', code: 400, reason: 'BadRequest', message: result };
    return { allowed: false, status, warnings };
  }
  klog(process, 'I', 'main.go:107', `"successfully validated configuration, accepting" ${name}`);
  const notes = notesOf(ingressAnnotations, result ? store.effectiveAnnotations(result) : []);
  return {
    allowed: true,
    warnings: [...warnings, ...notes.map(({ note, warning }) => note + warning)],
  };
}

/** Returns an error for each path that has other characters than its type allows. */
function pathTypeErrors({ spec }: Ingress, version: string): string[] {
  if (!isAtLeast(version, '1.8.0')) return [];
  const valid = hasBackport(version, '1.12.6', '1.13.2') ? /^\/[\w./-]*$/ : /^\/[\w/-]*$/;
  return (spec.rules ?? [])
    .flatMap(({ http }) => http?.paths ?? [])
    .filter(
      ({ path, pathType }) => path && pathType !== 'ImplementationSpecific' && !valid.test(path),
    )
    .map(({ path, pathType }) => `path ${path} cannot be used with pathType ${pathType}`);
}

/** Returns the parsed Ingress, an error message, or undefined if it is not this controller's. */
function checkIngress(
  store: IngressStore,
  ingress: Ingress,
  pathErrors: readonly string[],
): ParsedIngress | string | undefined {
  const existing = store.refresh();
  const { config } = store;
  if (ingress.metadata.deletionTimestamp !== undefined || store.classProblem(ingress) !== undefined)
    return undefined;
  if (config['strict-validate-path-type'] === 'true' && pathErrors.length > 0)
    return `ingress contains invalid paths: ${pathErrors.join('\n')}`;
  const [snippet] = annotationsOf(ingress).find(([name]) => name.endsWith('-snippet')) ?? [];
  if (snippet !== undefined && config['allow-snippet-annotations'] !== 'true')
    return `${annotationPrefix}${snippet} annotation cannot be used. Snippet directives are disabled by the Ingress administrator`;
  const parsed = store.parse(ingress);
  return typeof parsed === 'string' ? parsed : (findOverlap(parsed, existing) ?? parsed);
}

/** Two Ingresses conflict unless one has the annotation `canary`. A canary owns no location. */
function findOverlap(
  parsed: ParsedIngress,
  existing: readonly ParsedIngress[],
): string | undefined {
  const others = existing.filter(
    (one) => keyOf(one.ingress) !== keyOf(parsed.ingress) && !isCanary(one),
  );
  for (const { host, path } of 'canary' in parsed.settings ? [] : pathsOf(parsed)) {
    const owner = others.find((one) =>
      pathsOf(one).some((other) => other.host === host && other.path === path),
    );
    if (owner !== undefined && !('canary' in owner.settings))
      return `host "${host}" and path "${path}" is already defined in ingress ${keyOf(owner.ingress)}`;
  }
  return undefined;
}

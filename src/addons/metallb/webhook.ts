/**
 * The controller's validating webhook, and the certificate that it creates for it. Upstream:
 * internal/k8s/webhooks, and github.com/open-policy-agent/cert-controller.
 */
import type { ApiObject } from '../../api/object.ts';
import type { Secret, ValidatingWebhookConfiguration } from '../../api/types.gen.ts';
import type { Connection } from '../../host/index.ts';
import { type Cidr, cidrText, contains } from '../../host/net/address.ts';
import { subnetOf } from '../../host/net/fabric.ts';
import { stackOf } from '../../host/net/index.ts';
import {
  type ClientMessage,
  type Informer,
  type Resource,
  objectPath,
  resources,
} from '../../k8s/client/index.ts';
import { rejectPlainHttp } from '../../k8s/client/tls-port.ts';
import { presentCertificate } from '../../host/net/server-certificate.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { decodeBase64, encodeBase64 } from '../../lib/formats/base64.ts';
import { decodeCertificate, encodeCertificate } from '../../lib/x509/certificate.ts';
import { derivePublicKey, encodePrivateKey } from '../../lib/x509/keys.ts';
import { backdateMs, handshakeProblem, signatureOf, yearMs } from '../../lib/x509/verify.ts';
import type { Component } from './component.ts';
import { webhookConfigurationName } from './manifest.ts';
import { isIpv6, parsePools } from './pools.ts';
import type { AddressPool } from './resources.ts';

const configurationResource: Resource = {
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingWebhookConfiguration',
  plural: 'validatingwebhookconfigurations',
  namespaced: false,
};

const notSimulated = (what: string, kind: string): string =>
  `${what} is not simulated in Kubarium, so ${kind} no effect.`;

export class Webhook {
  private readonly component: Component;
  private readonly pools: Informer<AddressPool>;
  private readonly secrets: Informer<Secret>;
  private readonly configurations: Informer<ValidatingWebhookConfiguration>;
  private readonly secretKey: string;

  constructor(component: Component, pools: Informer<AddressPool>) {
    const { process, namespace } = component;
    this.component = component;
    this.pools = pools;
    this.secrets = component.watch(resources.Secret);
    this.configurations = component.watch(configurationResource);
    this.secretKey = `${namespace}/${component.flag('webhook-secret') ?? 'metallb-webhook-cert'}`;
    process.net.listen(process, 9443, () => ({
      received: (payload, connection) => this.handleRequest(payload, connection),
    }));
  }

  /** Stores a certificate in the Secret, and its CA in the webhook configuration, if they are missing. */
  *ensureCertificate(): Coroutine {
    const secret = this.secrets.store.get(this.secretKey);
    if (secret === undefined) return;
    const caBundle = secret.data?.['ca.crt'];
    if (caBundle === undefined) {
      const path = objectPath(resources.Secret, this.secretKey);
      const body = { ...secret, data: this.newCertificate() };
      yield* this.component.call(
        { method: 'PUT', path, body },
        'could not refresh the certificates',
      );
      return;
    }
    const configuration = this.configurations.store.get(webhookConfigurationName);
    const hooks = configuration?.webhooks ?? [];
    if (hooks.every(({ clientConfig }) => clientConfig.caBundle === caBundle)) return;
    const webhooks = hooks.map((hook) => ({
      ...hook,
      clientConfig: { ...hook.clientConfig, caBundle },
    }));
    const path = objectPath(configurationResource, webhookConfigurationName);
    const body = { ...configuration, webhooks };
    yield* this.component.call(
      { method: 'PUT', path, body },
      'Error updating webhook with certificate',
    );
  }

  private newCertificate(): Record<string, string> {
    const { process, namespace } = this.component;
    const { clock } = process.site;
    const { random } = process;
    const service = this.component.flag('cert-service-name') ?? 'metallb-webhook-service';
    const name = `${service}.${namespace}.svc`;
    const dates = { notBefore: clock - backdateMs, notAfter: clock + 10 * yearMs };
    const [caKey, key] = [random.uuid(), random.uuid()];
    const ca = {
      ...dates,
      commonName: 'cert',
      organizations: ['metallb'],
      key: derivePublicKey(caKey),
    };
    const subject = {
      commonName: name,
      organizations: [],
      names: [name],
      key: derivePublicKey(key),
    };
    return {
      'ca.crt': encodeBase64(encodeCertificate({ ...ca, ...signatureOf(ca) })),
      'ca.key': encodeBase64(encodePrivateKey(caKey)),
      'tls.crt': encodeBase64(encodeCertificate({ ...dates, ...signatureOf(ca), ...subject })),
      'tls.key': encodeBase64(encodePrivateKey(key)),
    };
  }

  private handleRequest(payload: unknown, connection: Connection): void {
    const message = payload as ClientMessage;
    if (rejectPlainHttp(payload, connection) || message.type !== 'request') return;
    const respond = (status: number, body: unknown) =>
      connection.send(
        { type: 'response', id: message.id, response: { status, body } },
        `${status}`,
      );
    const { trust, body } = message.request;
    const stored = this.secrets.store.get(this.secretKey)?.data?.['tls.crt'];
    const certificate = decodeCertificate(decodeBase64(stored ?? '') ?? '');
    if (certificate === undefined) return respond(0, 'remote error: tls: internal error');
    if (presentCertificate(connection, message.request, certificate)) return;
    const problem = trust && handshakeProblem(certificate, trust, this.component.process.site);
    if (problem !== undefined) return respond(0, problem);
    type Review = { readonly request?: { readonly uid?: string; readonly object?: ApiObject } };
    const { uid, object } = (body as Review | undefined)?.request ?? {};
    if (object?.metadata === undefined) return respond(400, '');
    const error = this.validate(object);
    const response =
      error === undefined
        ? {
            uid,
            allowed: true,
            warnings: warningsFor(object, subnetOf(stackOf(this.component.process).fabric)),
          }
        : { uid, allowed: false, status: { code: 403, reason: 'Forbidden', message: error } };
    respond(200, { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response });
  }

  private validate(object: ApiObject): string | undefined {
    const { namespace } = this.component;
    if (object.metadata.namespace !== namespace)
      return `resource must be created in ${namespace} namespace`;
    if (object.kind !== 'IPAddressPool') return undefined;
    if (addressesOf(object) === undefined) return 'invalid IPAddressPool';
    const { name } = object.metadata;
    const others = this.pools.store.list().filter(({ metadata }) => metadata.name !== name);
    const pools = parsePools([...others, object as AddressPool]);
    return typeof pools === 'string' ? pools : undefined;
  }
}

function addressesOf(object: ApiObject): readonly string[] | undefined {
  const addresses: unknown = (object as Partial<AddressPool>).spec?.addresses;
  const isValid = Array.isArray(addresses) && addresses.every((one) => typeof one === 'string');
  return isValid ? addresses : undefined;
}

function warningsFor(object: ApiObject, subnet: Cidr): string[] {
  if (object.kind === 'L2Advertisement') return [];
  if (object.kind !== 'IPAddressPool')
    return [`${notSimulated('BGP', `this ${object.kind} has`)} Use an L2Advertisement.`];
  const pools = parsePools([object as AddressPool]);
  const blocks = typeof pools === 'string' ? [] : pools.flatMap((pool) => pool.blocks);
  const outside = `Kubarium's machines are in ${cidrText(subnet)}. The laptop has no route to this pool's addresses outside that subnet.`;
  return [
    ...(addressesOf(object)?.some(isIpv6) ? [notSimulated('IPv6', 'the IPv6 addresses have')] : []),
    ...(blocks.every(({ base }) => contains(subnet, base)) ? [] : [outside]),
  ];
}

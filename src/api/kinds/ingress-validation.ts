/**
 * Follows pkg/apis/networking/validation/validation.go (Ingress, IngressClass).
 */
import { at, child, forbidden, invalid, required } from '../field.ts';
import { goValue } from '../go/syntax.ts';
import { isDnsSubdomain, isWildcardDnsSubdomain, nameIsDnsSubdomain } from '../names.ts';
import type {
  HTTPIngressPath,
  Ingress,
  IngressBackend,
  IngressClass,
  IngressServiceBackend,
  ServiceBackendPort,
  TypedLocalObjectReference,
} from '../types.gen.ts';
import { validateImmutable } from '../validation/object-meta.ts';
import { checkAmong, checkDomainPath, checkRule, type Errors, isIp } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import { byField, fields, first, orEmpty, plain, when } from './rule-table.ts';
import { checkServiceName } from './service-validation.ts';
import {
  adapt,
  among,
  format,
  ifSet,
  nonEmpty,
  rejectObject,
  requiredIf,
  validPort,
} from './value-rules.ts';

export const validateIngress = validateMetadata<Ingress>(
  { namespaced: true, name: nameIsDnsSubdomain },
  ({ metadata, spec = {} }, previous, subresource) => {
    const errors: Errors = [];
    if (subresource === 'status') return errors;
    const { rules = [], defaultBackend, tls = [], ingressClassName } = spec;
    if (rules.length === 0 && defaultBackend === undefined) {
      errors.push(
        invalid(
          'spec',
          goValue('[]networking.IngressRule', spec.rules),
          'either `defaultBackend` or `rules` must be specified',
        ),
      );
    }
    if (defaultBackend) checkBackend(errors, defaultBackend, 'spec.defaultBackend');
    for (const [index, rule] of rules.entries()) {
      const path = at('spec.rules', index);
      if (rule.host) checkHost(errors, rule.host, child(path, 'host'));
      if (!rule.http) continue;
      const pathsPath = child(path, 'http.paths');
      if ((rule.http.paths ?? []).length === 0) errors.push(required(pathsPath));
      for (const [i, one] of (rule.http.paths ?? []).entries())
        checkPath(errors, one, at(pathsPath, i));
    }
    for (const [index, { hosts = [], secretName }] of tls.entries()) {
      if (secretName)
        checkRule(errors, `spec.tls[${index}].secretName`, secretName, isDnsSubdomain);
      for (const [i, host] of hosts.entries()) {
        checkRule(
          errors,
          at(child(at('spec.tls', index), 'hosts'), i),
          host,
          host.includes('*') ? isWildcardDnsSubdomain : isDnsSubdomain,
        );
      }
    }
    if (ingressClassName !== undefined) {
      checkRule(errors, 'spec.ingressClassName', ingressClassName, isDnsSubdomain);
      const annotation = metadata.annotations?.['kubernetes.io/ingress.class'];
      if (previous === undefined && annotation !== undefined && annotation !== ingressClassName) {
        errors.push(
          invalid(
            'metadata.annotations.kubernetes.io/ingress.class',
            annotation,
            'must match `ingressClassName` when both are specified',
          ),
        );
      }
    }
    return errors;
  },
);

function checkHost(errors: Errors, host: string, path: string): void {
  if (isIp(host)) errors.push(invalid(path, host, 'must be a DNS name, not an IP address'));
  checkRule(errors, path, host, host.includes('*') ? isWildcardDnsSubdomain : isDnsSubdomain);
}

const backendPort = first<IngressBackend>(
  when(
    ({ service }) => service?.port?.name && service.port.number,
    rejectObject('cannot set both port name & port number'),
  ),
  requiredIf(
    ({ service }) => service && !service.port?.name && !service.port?.number,
    'port name or number is required',
  ),
  fields<IngressBackend>({
    service: fields<IngressServiceBackend>({
      port: fields<ServiceBackendPort>({ name: ifSet(validPort), number: ifSet(validPort) }),
    }),
  }),
);

const checkBackend = plain<IngressBackend>(
  orEmpty<IngressBackend>(
    first(
      when(
        ({ resource, service }) => resource && service,
        rejectObject('cannot set both resource and service backends'),
      ),
      when(
        ({ resource, service }) => !resource && !service,
        rejectObject('resource or service backend is required'),
      ),
      fields<IngressBackend>(
        {
          'resource?': checkReference,
          service: fields<IngressServiceBackend>({
            name: first(nonEmpty(), adapt(checkServiceName)),
          }),
        },
        backendPort,
      ),
    ),
  ),
);

const absolutePath = format((text) => (text.startsWith('/') ? [] : ['must be an absolute path']));
const normalizedPath = fields<HTTPIngressPath>({
  path: first(
    absolutePath,
    format((text) => [
      ...['//', '/./', '/../', '%2f', '%2F']
        .filter((part) => text.includes(part))
        .map((part) => `must not contain '${part}'`),
      ...['/..', '/.'].filter((end) => text.endsWith(end)).map((end) => `cannot end with '${end}'`),
    ]),
  ),
});
const pathTypes = {
  Exact: normalizedPath,
  ImplementationSpecific: fields<HTTPIngressPath>({ path: ifSet(absolutePath) }),
  Prefix: normalizedPath,
};

const checkPath = plain<HTTPIngressPath>(
  first(
    fields<HTTPIngressPath>({
      pathType: requiredIf((type) => type === undefined, 'pathType must be specified'),
    }),
    fields<HTTPIngressPath>(byField<HTTPIngressPath>('pathType', pathTypes), {
      pathType: among(...Object.keys(pathTypes)),
      backend: checkBackend,
    }),
  ),
);

export const validateIngressClass = validateMetadata<IngressClass>(
  { namespaced: false, name: nameIsDnsSubdomain },
  ({ spec = {} }, previous) => {
    const errors: Errors = [];
    const { controller = '', parameters } = spec;
    if (controller.length > 250) {
      errors.push({
        type: 'FieldValueTooLong',
        field: 'spec.controller',
        message: 'Too long: may not be more than 250 bytes',
      });
    }
    checkDomainPath(errors, 'spec.controller', controller);
    if (parameters) {
      checkReference(errors, parameters, 'spec.parameters');
      checkAmong(errors, 'spec.parameters.scope', parameters.scope, ['Cluster', 'Namespace']);
      const { scope, namespace } = parameters;
      if (scope === 'Namespace' && !namespace) {
        errors.push(
          required('spec.parameters.namespace', "`parameters.scope` is set to 'Namespace'"),
        );
      } else if (scope === 'Cluster' && namespace !== undefined) {
        errors.push(
          forbidden('spec.parameters.namespace', "`parameters.scope` is set to 'Cluster'"),
        );
      }
    }
    if (previous !== undefined) {
      errors.push(
        ...validateImmutable(controller, previous.spec?.controller ?? '', 'spec.controller'),
      );
    }
    return errors;
  },
);

function checkReference(errors: Errors, to: TypedLocalObjectReference, path: string): void {
  if (to.apiGroup !== undefined)
    checkRule(errors, child(path, 'apiGroup'), to.apiGroup, isDnsSubdomain);
  for (const name of ['kind', 'name'] as const) {
    if (!to[name]) errors.push(required(child(path, name), `${name} is required`));
  }
}

/**
 * Follows pkg/apis/networking/validation/validation.go (Ingress, IngressClass).
 */
import { at, child, forbidden, invalid, required } from '../field.ts';
import { goValue } from '../go/syntax.ts';
import {
  isDnsSubdomain,
  isPortName,
  isPortNumber,
  isWildcardDnsSubdomain,
  nameIsDnsSubdomain,
} from '../names.ts';
import type {
  HTTPIngressPath,
  Ingress,
  IngressBackend,
  IngressClass,
  TypedLocalObjectReference,
} from '../types.gen.ts';
import { validateImmutable } from '../validation/object-meta.ts';
import {
  checkAmong,
  checkDomainPath,
  checkRequired,
  checkRule,
  type Errors,
  isIp,
} from './checks.ts';
import { validateMetadata } from './metadata.ts';
import { checkServiceName } from './service-validation.ts';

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

const badSequences = ['//', '/./', '/../', '%2f', '%2F'];
const badSuffixes = ['/..', '/.'];

function checkPath(
  errors: Errors,
  { path: target = '', pathType, backend }: HTTPIngressPath,
  path: string,
): void {
  const targetPath = child(path, 'path');
  if (pathType === undefined) {
    errors.push(required(child(path, 'pathType'), 'pathType must be specified'));
    return;
  }
  if (pathType === 'Exact' || pathType === 'Prefix') {
    if (!target.startsWith('/'))
      errors.push(invalid(targetPath, target, 'must be an absolute path'));
    else {
      for (const bad of badSequences) {
        if (target.includes(bad))
          errors.push(invalid(targetPath, target, `must not contain '${bad}'`));
      }
      for (const bad of badSuffixes) {
        if (target.endsWith(bad))
          errors.push(invalid(targetPath, target, `cannot end with '${bad}'`));
      }
    }
  } else if (pathType === 'ImplementationSpecific') {
    if (target !== '' && !target.startsWith('/')) {
      errors.push(invalid(targetPath, target, 'must be an absolute path'));
    }
  } else {
    checkAmong(errors, child(path, 'pathType'), pathType, [
      'Exact',
      'ImplementationSpecific',
      'Prefix',
    ]);
  }
  checkBackend(errors, backend, child(path, 'backend'));
}

function checkBackend(errors: Errors, { service, resource }: IngressBackend, path: string): void {
  if (resource && service) {
    errors.push(invalid(path, '', 'cannot set both resource and service backends'));
  } else if (resource) {
    checkReference(errors, resource, child(path, 'resource'));
  } else if (!service) errors.push(invalid(path, '', 'resource or service backend is required'));
  else {
    const namePath = child(path, 'service.name');
    if (checkRequired(errors, namePath, service.name)) {
      checkServiceName(errors, namePath, service.name);
    }
    const { name = '', number = 0 } = service.port ?? {};
    const portPath = child(path, 'service.port');
    if (name !== '' && number !== 0) {
      errors.push(invalid(path, '', 'cannot set both port name & port number'));
    } else if (name !== '') checkRule(errors, child(portPath, 'name'), name, isPortName);
    else if (number !== 0) {
      for (const message of isPortNumber(number)) {
        errors.push(invalid(child(portPath, 'number'), number, message));
      }
    } else errors.push(required(path, 'port name or number is required'));
  }
}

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

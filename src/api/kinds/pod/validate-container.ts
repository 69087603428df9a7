/**
 * Validates a container. Follows pkg/apis/core/validation/validation.go (validateContainerCommon
 * and its callees).
 */
import {
  at,
  child,
  duplicate,
  invalid,
  notSupported,
  required,
  since,
  until,
} from '../../field.ts';
import { goText } from '../../../lib/go/text.ts';
import {
  isConfigMapKey,
  isDnsLabel,
  isDnsSubdomain,
  isPortName,
  isPortNumber,
  isRelaxedEnvName,
} from '../../names.ts';
import type {
  Container,
  ContainerPort,
  ContainerResizePolicy,
  EnvFromSource,
  EnvVar,
  EnvVarSource,
} from '../../types.gen.ts';
import {
  checkOneOf,
  checkRequired,
  checkRule,
  checkShared,
  protocols,
  type Errors,
} from '../checks.ts';
import { checkFieldRef, checkResourceFieldRef, envFieldPaths } from './validate-downward.ts';
import { checkDevices, checkMounts } from './validate-mounts.ts';
import { checkResources } from './validate-resources.ts';
import { checkSecurityContext } from './validate-security.ts';
import type { VolumeTable } from './validate-volume.ts';
import { checkFileKeyRef } from './validate-env-files.ts';

const pullPolicies = ['Always', 'IfNotPresent', 'Never'];
const messagePolicies = ['File', 'FallbackToLogsOnError'];

/** Runs the checks that apply to regular, init and ephemeral containers. */
export function checkContainer(
  errors: Errors,
  container: Container,
  volumes: VolumeTable,
  path: string,
): void {
  if (container.name) checkRule(errors, child(path, 'name'), container.name, isDnsLabel);
  else errors.push(required(child(path, 'name')));
  if (!container.image) errors.push(required(child(path, 'image')));
  checkOneOf(
    errors,
    child(path, 'terminationMessagePolicy'),
    container.terminationMessagePolicy,
    messagePolicies,
  );
  checkShared(errors, container.ports, child(path, 'ports'), checkContainerPorts);
  checkShared(errors, container.env, child(path, 'env'), checkEnv);
  checkShared(errors, container.envFrom, child(path, 'envFrom'), checkEnvFrom);
  checkMounts(errors, container, volumes, child(path, 'volumeMounts'));
  checkDevices(errors, container, volumes, child(path, 'volumeDevices'));
  checkOneOf(errors, child(path, 'imagePullPolicy'), container.imagePullPolicy, pullPolicies);
  checkShared(errors, container.resources, child(path, 'resources'), checkResources);
  checkShared(errors, container.resizePolicy, child(path, 'resizePolicy'), checkResizePolicy);
  checkShared(
    errors,
    container.securityContext,
    child(path, 'securityContext'),
    checkSecurityContext,
  );
}

function checkContainerPorts(
  errors: Errors,
  ports: readonly ContainerPort[] | undefined,
  path: string,
): void {
  if (ports === undefined) return;
  const names = new Set<string>();
  for (const [index, port] of ports.entries()) {
    const itemPath = at(path, index);
    checkPortName(errors, names, port, child(itemPath, 'name'));
    if (!port.containerPort) errors.push(required(child(itemPath, 'containerPort')));
    else checkPortNumber(errors, child(itemPath, 'containerPort'), port.containerPort);
    if (port.hostPort) checkPortNumber(errors, child(itemPath, 'hostPort'), port.hostPort);
    checkOneOf(errors, child(itemPath, 'protocol'), port.protocol, protocols);
  }
}

function checkPortName(
  errors: Errors,
  names: Set<string>,
  { name }: ContainerPort,
  path: string,
): void {
  if (!name) return;
  const messages = isPortName(name);
  for (const message of messages) errors.push(invalid(path, name, message));
  if (messages.length > 0) return;
  if (names.has(name)) errors.push(duplicate(path, name));
  else names.add(name);
}

function checkPortNumber(errors: Errors, path: string, port: number): void {
  for (const message of isPortNumber(port)) errors.push(invalid(path, port, message));
}

function checkEnv(errors: Errors, env: readonly EnvVar[] | undefined, path: string): void {
  if (env === undefined) return;
  for (const [index, variable] of env.entries()) {
    const itemPath = at(path, index);
    if (!variable.name) errors.push(required(child(itemPath, 'name')));
    else checkRule(errors, child(itemPath, 'name'), variable.name, isRelaxedEnvName);
    if (!variable.valueFrom) continue;
    checkEnvSource(errors, variable, variable.valueFrom, child(itemPath, 'valueFrom'));
  }
}

function checkEnvSource(errors: Errors, { value }: EnvVar, from: EnvVarSource, path: string): void {
  const { fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef, fileKeyRef } = from;
  if (fieldRef) checkFieldRef(errors, fieldRef, envFieldPaths, child(path, 'fieldRef'));
  if (resourceFieldRef) {
    checkResourceFieldRef(errors, resourceFieldRef, child(path, 'resourceFieldRef'), false);
  }
  if (configMapKeyRef) checkKeyRef(errors, configMapKeyRef, child(path, 'configMapKeyRef'));
  if (secretKeyRef) checkKeyRef(errors, secretKeyRef, child(path, 'secretKeyRef'));
  if (fileKeyRef) checkFileKeyRef(errors, fileKeyRef, child(path, 'fileKeyRef'));
  const sources = [fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef, fileKeyRef].filter(
    Boolean,
  ).length;
  if (sources === 0) {
    const start = 'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`';
    errors.push(
      until('EnvFiles', invalid(path, '', `${start} or \`secretKeyRef\``)),
      since('EnvFiles', invalid(path, '', `${start}, \`secretKeyRef\` or \`fileKeyRef\``)),
    );
  } else if (value) {
    errors.push(invalid(path, '', 'may not be specified when `value` is not empty'));
  } else if (sources > 1) {
    errors.push(invalid(path, '', 'may not have more than one field specified at a time'));
  }
}

function checkKeyRef(
  errors: Errors,
  { name = '', key }: { name?: string; key: string },
  path: string,
): void {
  checkRule(errors, child(path, 'name'), name, isDnsSubdomain);
  if (checkRequired(errors, child(path, 'key'), key)) {
    checkRule(errors, child(path, 'key'), key, isConfigMapKey);
  }
}

function checkEnvFrom(
  errors: Errors,
  sources: readonly EnvFromSource[] | undefined,
  path: string,
): void {
  if (sources === undefined) return;
  for (const [index, { prefix, configMapRef, secretRef }] of sources.entries()) {
    const itemPath = at(path, index);
    if (prefix) checkRule(errors, child(itemPath, 'prefix'), prefix, isRelaxedEnvName);
    if (configMapRef) checkRefName(errors, configMapRef, child(itemPath, 'configMapRef'));
    if (secretRef) checkRefName(errors, secretRef, child(itemPath, 'secretRef'));
    if (!configMapRef && !secretRef) {
      errors.push(invalid(path, '', 'must specify one of: `configMapRef` or `secretRef`'));
    } else if (configMapRef && secretRef) {
      errors.push(invalid(path, '', 'may not have more than one field specified at a time'));
    }
  }
}

function checkRefName(errors: Errors, { name = '' }: { name?: string }, path: string): void {
  if (checkRequired(errors, child(path, 'name'), name)) {
    checkRule(errors, child(path, 'name'), name, isDnsSubdomain);
  }
}

function checkResizePolicy(
  errors: Errors,
  policies: readonly ContainerResizePolicy[],
  path: string,
): void {
  const resizable = ['cpu', 'memory'];
  const seen = new Set<string>();
  for (const [index, { resourceName: name, restartPolicy }] of policies.entries()) {
    if (seen.has(name)) errors.push(duplicate(at(path, index), goText(name)));
    seen.add(name);
    if (name === '') errors.push(required(path));
    else if (!resizable.includes(name)) errors.push(notSupported(path, goText(name), resizable));
    checkOneOf(errors, path, restartPolicy, ['NotRequired', 'RestartContainer']);
  }
}

export function checkImageSpace(errors: Errors, { image = '' }: Container, path: string): void {
  if (image.trim().length === image.length) return;
  errors.push(invalid(child(path, 'image'), image, 'must not have leading or trailing whitespace'));
}

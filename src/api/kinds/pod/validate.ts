/**
 * Validates new Pods and Pod updates. The rules are those of
 * pkg/apis/core/validation/validation.go.
 */
import { isDeepEqual } from '../../equal.ts';
import { at, forbidden, type FieldError } from '../../field.ts';
import type { WriteContext } from '../../kind.ts';
import { nameIsDnsSubdomain } from '../../names.ts';
import type { Container, Pod, PodSpec } from '../../types.gen.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/object-meta.ts';
import type { Errors } from '../checks.ts';
import { checkFinalizerNames } from '../metadata.ts';
import { checkImageSpace } from './validate-container.ts';
import { checkResizedResources } from './validate-resize.ts';
import { checkPodSpec } from './validate-spec.ts';
import { checkSpecChange, checkStatusChange } from './validate-update.ts';

const metaRules = { namespaced: true, name: nameIsDnsSubdomain };
const none: readonly FieldError[] = Object.freeze([]);

export function validatePodObject(
  next: Pod,
  previous: Pod | undefined,
  subresource: '' | 'status',
  context?: WriteContext,
): readonly FieldError[] {
  const errors: Errors = [];
  checkFinalizerNames(errors, next);
  if (previous === undefined) checkNew(errors, next);
  else if (subresource === 'status') checkStatusUpdate(errors, next, previous);
  else if (context?.subresource === 'ephemeralcontainers') {
    checkEphemeralUpdate(errors, next, previous);
  } else if (context?.subresource === 'resize')
    checkResize(errors, next, previous, context.release);
  else checkUpdate(errors, next, previous);
  return errors.length === 0 ? none : errors;
}

function checkNew(errors: Errors, pod: Pod): void {
  checkMetadataAndSpec(errors, pod);
  if ((pod.spec.ephemeralContainers ?? []).length > 0) {
    errors.push(forbidden('spec.ephemeralContainers', 'cannot be set on create'));
  }
  if (pod.spec.nodeName && (pod.spec.schedulingGates ?? []).length > 0) {
    errors.push(
      forbidden('spec.nodeName', 'cannot be set until all schedulingGates have been cleared'),
    );
  }
}

function checkMetadataAndSpec(errors: Errors, pod: Pod): void {
  errors.push(...validateObjectMeta(pod.metadata, metaRules));
  checkPodSpec(errors, pod.spec, 'spec');
  if (!pod.spec.serviceAccountName) checkNoTokens(errors, pod.spec);
  for (const list of ['containers', 'initContainers'] as const) {
    const containers = pod.spec[list] ?? [];
    for (let index = 0; index < containers.length; index++) {
      checkImageSpace(errors, containers[index] as Container, at(`spec.${list}`, index));
    }
  }
}

function checkNoTokens(errors: Errors, { volumes }: PodSpec): void {
  for (const [index, { projected }] of (volumes ?? []).entries()) {
    for (const [sourceIndex, source] of (projected?.sources ?? []).entries()) {
      if (!source.serviceAccountToken) continue;
      const path = `spec.volumes[${index}].projected.sources[${sourceIndex}].serviceAccountToken`;
      errors.push(forbidden(path, 'must not be specified when serviceAccountName is not set'));
    }
  }
}

function checkUpdate(errors: Errors, next: Pod, previous: Pod): void {
  errors.push(...validateObjectMetaUpdate(next.metadata, previous.metadata));
  if (next.spec === previous.spec) return;
  checkMetadataAndSpec(errors, next);
  checkSpecChange(errors, next.spec, previous.spec);
}

/** Follows ValidatePodResize. */
function checkResize(errors: Errors, next: Pod, previous: Pod, release: string): void {
  errors.push(...validateObjectMetaUpdate(next.metadata, previous.metadata));
  if (previous.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) {
    errors.push(forbidden('', 'static pods cannot be resized'));
    return;
  }
  checkMetadataAndSpec(errors, next);
  checkResizedResources(errors, next, previous, release);
}

/** Ephemeral containers can only be added. Follows ValidatePodEphemeralContainersUpdate. */
function checkEphemeralUpdate(errors: Errors, next: Pod, previous: Pod): void {
  errors.push(...validateObjectMetaUpdate(next.metadata, previous.metadata));
  if (previous.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) {
    errors.push(forbidden('', 'static pods do not support ephemeral containers'));
    return;
  }
  checkMetadataAndSpec(errors, next);
  const path = 'spec.ephemeralContainers';
  for (const old of previous.spec.ephemeralContainers ?? []) {
    const name = JSON.stringify(old.name);
    const now = next.spec.ephemeralContainers?.find((one) => one.name === old.name);
    if (now === undefined) {
      errors.push(forbidden(path, `existing ephemeral containers ${name} may not be removed\n`));
    } else if (!isDeepEqual(now, old)) {
      errors.push(forbidden(path, `existing ephemeral containers ${name} may not be changed\n`));
    }
  }
}

function checkStatusUpdate(errors: Errors, next: Pod, previous: Pod): void {
  errors.push(...validateObjectMetaUpdate(next.metadata, previous.metadata));
  checkStatusChange(errors, next, previous);
}

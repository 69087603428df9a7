/** The changes that a resize may make. Follows pkg/apis/core/validation/validation.go (ValidatePodResize). */
import { releaseHas } from '../../../lib/kubernetes/differences.ts';
import { isDeepEqual } from '../../equal.ts';
import { child, forbidden, invalid, until } from '../../field.ts';
import type { Container, Pod, ResourceRequirements } from '../../types.gen.ts';
import type { Errors } from '../checks.ts';
import { computeQos, qosOf } from './qos.ts';
import { allContainersOf, amountOf, hasPodResources, isSidecar } from './queries.ts';

export function checkResizedResources(
  errors: Errors,
  next: Pod,
  previous: Pod,
  release: string,
): void {
  if (
    hasPodResources(previous.spec) &&
    !releaseHas(release, 'InPlacePodLevelResourcesVerticalScaling')
  ) {
    const error = forbidden('[]', 'pods with pod-level resources cannot be resized');
    errors.push(
      until(
        'InPlacePodLevelResourcesVerticalScaling',
        error,
        'resizing a Pod with Pod-level resources',
      ),
    );
    return;
  }
  checkNoneRemoved(errors, next.spec.resources, previous.spec.resources, 'spec.resources');
  for (const list of ['containers', 'initContainers'] as const) {
    for (const [index, container] of (next.spec[list] ?? []).entries()) {
      const old = previous.spec[list]?.[index]?.resources;
      if (isDeepEqual(container.resources, old)) continue;
      const path = `spec.${list}[${index}].resources`;
      checkNoneRemoved(errors, container.resources, old, path);
      checkMemoryLimit(errors, container, old, path);
      if (list === 'containers' || isSidecar(container)) continue;
      const error = forbidden('spec', 'resources for non-sidecar init containers are immutable');
      errors.push(until('initContainerResize', error, 'resizing an init container'));
    }
  }
  const qos = qosOf(previous);
  if (computeQos(next, release) !== qos)
    errors.push(invalid('spec', qos, 'Pod QOS Class may not change as a result of resizing'));
  if (!isDeepEqual(fixedResourcesOf(next), fixedResourcesOf(previous)))
    errors.push(forbidden('spec', 'only cpu and memory resources are mutable'));
}

/** Returns the requests and limits other than CPU and memory. */
const fixedResourcesOf = ({ spec }: Pod): object[] =>
  [spec, ...allContainersOf(spec)]
    .flatMap(({ resources }) => [resources?.requests ?? {}, resources?.limits ?? {}])
    .map(({ cpu: _, memory: __, ...rest }) => rest);

function checkNoneRemoved(
  errors: Errors,
  next: ResourceRequirements | undefined,
  old: ResourceRequirements | undefined,
  path: string,
): void {
  for (const list of ['requests', 'limits'] as const) {
    const isGone = Object.keys(old?.[list] ?? {}).some(
      (name) => next?.[list]?.[name] === undefined,
    );
    if (isGone) errors.push(forbidden(child(path, list), `resource ${list} cannot be removed`));
  }
}

function checkMemoryLimit(
  errors: Errors,
  { resources, resizePolicy = [] }: Container,
  old: ResourceRequirements | undefined,
  path: string,
): void {
  const [now, before] = [resources?.limits?.['memory'], old?.limits?.['memory']];
  const restarts = resizePolicy.some(
    (one) => one.resourceName === 'memory' && one.restartPolicy === 'RestartContainer',
  );
  if (now === undefined || before === undefined || restarts) return;
  if (amountOf('memory', now) >= amountOf('memory', before)) return;
  const error = forbidden(
    child(path, 'limits[memory]'),
    'memory limits cannot be decreased unless resizePolicy is RestartContainer',
  );
  errors.push(until('resizeLowersMemory', error, 'lowering a memory limit without a restart'));
}

/**
 * Defaults and validation of Pod-level resources. Follows pkg/apis/core/v1/defaults.go
 * (defaultPodRequests) and pkg/apis/core/validation/validation.go (validatePodResources).
 */
import { at, child, forbidden, invalid, notSupported } from '../../field.ts';
import {
  exceeding,
  maskResources,
  readResources,
  writeResources,
} from '../../quota/resource-lists.ts';
import type { PodSpec } from '../../types.gen.ts';
import type { Errors } from '../checks.ts';
import { checkResourceName } from '../resource-names.ts';
import { containerTotals } from './resource-totals.ts';
import { checkResources } from './validate-resources.ts';

const isPodLevel = (name: string): boolean => /^(cpu$|memory$|hugepages-)/.test(name);

/** If a Pod has limits, a missing request is that of its containers, or else the limit. */
export function podRequestDefaults(spec: PodSpec): PodSpec {
  const { limits = {}, requests: given = {} } = spec.resources ?? {};
  if (Object.keys(limits).length === 0) return spec;
  const requests = {
    ...Object.fromEntries(Object.entries(limits).filter(([name]) => isPodLevel(name))),
    ...writeResources(maskResources(containerTotals(spec, 'requests'), ['cpu', 'memory'])),
    ...given,
  };
  if (Object.keys(requests).length === Object.keys(given).length) return spec;
  return { ...spec, resources: { ...spec.resources, requests } };
}

export function checkPodResources(errors: Errors, spec: PodSpec, path: string): void {
  const { resources } = spec;
  if (resources === undefined) return;
  if (spec.os?.name === 'windows') {
    errors.push(forbidden(path, 'may not be set for a windows pod'));
    return;
  }
  if (resources.claims !== undefined)
    errors.push(
      forbidden(child(path, 'claims'), 'claims may not be set for Resources at pod-level'),
    );
  checkResources(errors, resources, path, checkPodLevelName);
  const { requests = {}, limits = {} } = resources;
  const totals = containerTotals(spec, 'requests');
  for (const name of exceeding(totals, readResources(requests))) {
    const detail = `must be greater than or equal to aggregate container requests of ${writeResources(totals)[name]}`;
    errors.push(invalid(at(child(path, 'requests'), name), requests[name], detail));
  }
  for (const [index, container] of (spec.containers ?? []).entries()) {
    const own = container.resources?.limits;
    for (const name of exceeding(readResources(own), readResources(limits))) {
      const detail = `must be less than or equal to pod limits of ${limits[name]}`;
      errors.push(invalid(`${path}.containers[${index}][${name}].limits`, own?.[name], detail));
    }
  }
}

function checkPodLevelName(errors: Errors, path: string, name: string): void {
  const before = errors.length;
  checkResourceName(errors, path, name);
  if (errors.length === before && !isPodLevel(name))
    errors.push(notSupported(path, name, ['cpu', 'hugepages-', 'memory']));
}

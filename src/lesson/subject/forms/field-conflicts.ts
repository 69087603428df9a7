/** Finds the fields that a form would not draw, because of the subject's path or its other fields. */
import type { FormName } from '../subject.ts';
import { providerFields } from './cloud.ts';
import { fitFields, placementLayout } from './placement.ts';
import { tunnelFields } from './overlay.ts';

type Rule = (
  field: string,
  fields: ReadonlySet<string>,
  path: string | undefined,
) => string | false;

const rules: Partial<Record<FormName, Rule>> = {
  cloud(field, fields, path) {
    if (path === 'provider')
      return !providerFields.includes(field) && 'cannot be drawn with "path: provider"';
    if (field === 'control-plane') return 'needs "path: provider"';
    if (field === 'rate') return !fields.has('visitors') && 'needs the field "visitors"';
    return field === 'claims' && !fields.has('disks') && 'needs the field "disks"';
  },
  objects(field, _, path) {
    if (field === 'nesting') return path !== undefined && `cannot be drawn with "path: ${path}"`;
    if (['stored', 'providers', 'encryption'].includes(field))
      return path !== 'etcd' && 'needs "path: etcd"';
    return field === 'checks' && path !== 'apply' && 'needs "path: apply"';
  },
  overlay(field, _, path) {
    if (tunnelFields.includes(field))
      return path === 'devices' && 'cannot be drawn with "path: devices"';
    return path !== 'devices' && 'needs "path: devices"';
  },
  placement(field, fields, path) {
    if (fitFields.includes(field)) return path !== 'fit' && 'needs "path: fit"';
    const isDrawn = {
      fit: ['labels', 'taints', 'tolerations', 'images'].includes(field),
      zones: false,
      start: ['laptop', 'taints', 'labels'].includes(field),
      reports: !['laptop', 'roles', 'images', 'scheduler'].includes(field),
      cluster: !['budget', 'version', 'scheduler', 'endpoints'].includes(field),
      workers: true,
    }[placementLayout(fields, path)];
    const cause = path ? `"path: ${path}"` : '"laptop", "roles" or "images"';
    return !isDrawn && `cannot be drawn with ${cause}`;
  },
  replicas(field, fields) {
    const hasRevisions = fields.has('revisions') || fields.has('rollout');
    if (field === 'strategy') return !hasRevisions && 'needs the field "revisions" or "rollout"';
    const needsSet = hasRevisions
      ? ['selector', 'labels', 'node', 'owner', 'times'].includes(field)
      : field === 'deployment';
    return needsSet && !fields.has('replicaset') && 'needs the field "replicaset"';
  },
  service(field, fields, path) {
    if (field === 'rule') return path === undefined && 'needs "path: request" or "path: browser"';
    return field === 'virtual' && !fields.has('address') && 'needs the field "address"';
  },
};

/** Returns the reason why a field would draw nothing, or undefined if it is drawn. */
export function fieldConflict(
  form: FormName,
  field: string,
  fields: readonly string[],
  path: string | undefined,
): string | undefined {
  const cause = rules[form]?.(field, new Set(fields), path);
  return cause ? `the field "${field}" ${cause}` : undefined;
}

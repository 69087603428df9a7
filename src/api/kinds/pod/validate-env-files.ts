/** Validates `fileKeyRef`. Follows pkg/apis/core/validation/validation.go (validateFileKeySelector). */
import { child, invalid, notFoundValue } from '../../field.ts';
import { isDnsLabel, isRelaxedEnvName } from '../../names.ts';
import type { FileKeySelector, PodSpec } from '../../types.gen.ts';
import { checkRequired, checkRule, type Errors } from '../checks.ts';

export function checkFileKeyRef(errors: Errors, ref: FileKeySelector, path: string): void {
  const check = (
    field: 'key' | 'volumeName' | 'path',
    rule: (value: string) => readonly string[],
  ) => {
    if (checkRequired(errors, child(path, field), ref[field]))
      checkRule(errors, child(path, field), ref[field], rule);
  };
  check('key', isRelaxedEnvName);
  check('volumeName', isDnsLabel);
  check('path', (file) => (file.split('/').includes('..') ? ["must not contain '..'"] : []));
}

/** Requires that each `fileKeyRef` names an emptyDir of the Pod. */
export function checkEnvFileVolumes(errors: Errors, spec: PodSpec, path: string): void {
  for (const list of ['initContainers', 'containers', 'ephemeralContainers'] as const) {
    spec[list]?.forEach(({ env }, index) =>
      env?.forEach(({ valueFrom }, envIndex) => {
        if (valueFrom?.fileKeyRef === undefined) return;
        const { volumeName = '' } = valueFrom.fileKeyRef;
        const field = `${path}.${list}[${index}].env[${envIndex}].valueFrom.fileKeyRef.volumeName`;
        const volume = spec.volumes?.find(({ name }) => name === volumeName);
        if (volume === undefined) errors.push(notFoundValue(field, volumeName));
        else if (volume.emptyDir === undefined)
          errors.push(invalid(field, volumeName, 'referenced volume must be of type emptyDir'));
      }),
    );
  }
}

/**
 * Validates a workload's selector and Pod template. Follows pkg/apis/core/validation and pkg/apis/apps/validation.
 */
import type { GoText } from '../../../lib/go/text.ts';
import { child, forbidden, invalid, notSupported, required } from '../../field.ts';
import { goValue } from '../../go/syntax.ts';
import { validateLabelSelector } from '../../selectors.ts';
import type { LabelSelector, PodSpec, PodTemplateSpec } from '../../types.gen.ts';
import { collectErrors } from '../../validation/findings.ts';
import { validateAnnotations, validateLabels } from '../../validation/object-meta.ts';
import type { Errors } from '../checks.ts';
import { checkLabelSelector, isEmptySelector, selectsLabels } from '../label-selector.ts';
import { fields, first, orEmpty, plain, rule, when } from '../rule-table.ts';
import { forbid } from '../value-rules.ts';
import { checkPodSpec } from './validate-spec.ts';

/** Validates a template's labels and annotations. */
export function checkTemplateMetadata(
  errors: Errors,
  { metadata }: PodTemplateSpec,
  path: string,
): void {
  collectErrors(validateLabels(metadata?.labels, child(path, 'labels')), errors);
  collectErrors(validateAnnotations(metadata?.annotations, child(path, 'annotations')), errors);
}

export const checkPodTemplate = fields<PodTemplateSpec>(checkTemplateMetadata, {
  spec: [
    (errors, spec = { containers: [] }, path) => checkPodSpec(errors, spec, path),
    fields<PodSpec>({
      ephemeralContainers: when(
        (list) => list?.length,
        forbid('ephemeral containers not allowed in pod template'),
      ),
    }),
  ],
});

const mismatch = '`selector` does not match template `labels`';

/** Requires the workload's selector to match its template's labels. */
export function checkSelects(
  errors: Errors,
  selector: LabelSelector | undefined,
  template: PodTemplateSpec,
  path: string,
): void {
  const labels = template.metadata?.labels;
  if (selector !== undefined && selectsLabels(selector, labels)) return;
  errors.push(
    invalid(child(path, 'metadata.labels'), goValue('map[string]string', labels), mismatch),
  );
}

/** Requires a valid, non-empty selector. */
export function checkWorkloadSelector(
  errors: Errors,
  selector: LabelSelector | undefined,
  path: string,
  what: string,
): void {
  if (selector === undefined || selector === null) {
    errors.push(required(path));
    return;
  }
  checkLabelSelector(errors, selector, path);
  if (isEmptySelector(selector)) {
    errors.push(invalid(path, goLabelSelector(selector), `empty selector is invalid for ${what}`));
  }
}

/** Formats a selector for a field error. */
export const goLabelSelector = (selector: LabelSelector): GoText =>
  goValue('v1.LabelSelector', selector);

/** Validates the template of a long-running workload. `owner` is the kind's name in the error. */
export function checkRunningTemplate(
  errors: Errors,
  template: PodTemplateSpec,
  path: string,
  owner: string,
): void {
  const { restartPolicy = '', activeDeadlineSeconds } = template.spec ?? { containers: [] };
  if (restartPolicy !== 'Always') {
    errors.push(notSupported(child(path, 'spec.restartPolicy'), restartPolicy, ['Always']));
  }
  if (activeDeadlineSeconds !== undefined) {
    errors.push(
      forbidden(
        child(path, 'spec.activeDeadlineSeconds'),
        `activeDeadlineSeconds in ${owner} is not Supported`,
      ),
    );
  }
}

/** Many Pods can share a GCE disk only for reading. */
export const checkSharedDisks = plain<PodTemplateSpec>(
  rule(({ spec }, path) =>
    spec?.volumes?.map(
      ({ gcePersistentDisk: disk }, index) =>
        disk &&
        !disk.readOnly &&
        invalid(
          `${path}.spec.volumes[${index}].gcePersistentDisk.readOnly`,
          false,
          'must be true for replicated pods > 1; GCE PD can only be mounted on multiple machines if it is read-only',
        ),
    ),
  ),
);

type Replicated = { selector?: LabelSelector; template?: PodTemplateSpec; replicas?: number };

/** Validates the selector and template of a ReplicaSet or Deployment. */
export const checkReplicated = fields<Replicated>(
  {
    selector: (errors, selector, path) =>
      checkWorkloadSelector(errors, selector, path, 'deployment'),
  },
  first(
    fields<Replicated>({
      'selector?': rule(
        (selector, path) =>
          validateLabelSelector(selector, path).length > 0 &&
          invalid(path, goLabelSelector(selector), 'invalid label selector'),
      ),
    }),
    fields<Replicated>({
      template: orEmpty<PodTemplateSpec, Replicated>(
        (errors, template, path, { selector }) => checkSelects(errors, selector, template, path),
        checkPodTemplate,
        when((_, { replicas = 0 }) => replicas > 1, checkSharedDisks),
        (errors, template, path) => checkRunningTemplate(errors, template, path, 'ReplicaSet'),
      ),
    }),
  ),
);

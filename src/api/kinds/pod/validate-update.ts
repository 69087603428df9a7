/**
 * The changes that an update may make to a Pod's spec and status. The rules are those of
 * pkg/apis/core/validation/validation.go.
 */
import { isDeepEqual } from '../../equal.ts';
import { type FieldError, forbidden, forbiddenChange, invalid, required } from '../../field.ts';
import { podSpecDiff } from '../../go/diff/pod-spec.ts';
import { rangeMessage } from '../../names.ts';
import type { Container, Pod, PodSpec, Toleration } from '../../types.gen.ts';
import type { Errors } from '../checks.ts';
import { without } from '../path-copy.ts';
import { allContainersOf, restartsAfter } from './queries.ts';
import { checkImageSpace } from './validate-container.ts';
import { checkNarrowed } from './validate-gated.ts';
import { checkTolerations } from './validate-scheduling.ts';

/** A field of the spec that may change in some ways. Each function gets its new and old value. */
interface MutableField<T> {
  /** Finds a change after which nothing more is checked. */
  refuse?(next: T, old: T, path: string): FieldError | false;
  check?(errors: Errors, next: T, old: T, path: string): void;
  /** Undoes the part of a change that is allowed. By default, that is all of it. */
  revert?(next: T, old: T): T;
}

const images: MutableField<readonly Container[] | undefined> = {
  refuse: (next, old, path) =>
    (next?.length ?? 0) !== (old?.length ?? 0) &&
    forbidden(path, 'pod updates may not add or remove containers'),
  check(errors, next, _, path) {
    next?.forEach((container, i) => {
      if (container.image) checkImageSpace(errors, container, `${path}[${i}]`);
      else errors.push(required(`${path}[${i}].image`));
    });
  },
  revert: (next, old) =>
    next?.map((container, i) => ({ ...container, image: old?.[i]?.image }) as Container),
};

const maxDeadline = 2_147_483_647;

const mutableFields: { readonly [Name in keyof PodSpec]: MutableField<PodSpec[Name] | undefined> } =
  {
    containers: images,
    initContainers: images,
    activeDeadlineSeconds: {
      refuse(next, old, path) {
        if (next === undefined) return false;
        if (next < 0 || next > maxDeadline)
          return invalid(path, next, rangeMessage(0, maxDeadline));
        return (
          next > (old ?? Infinity) &&
          invalid(path, next, 'must be less than or equal to previous value')
        );
      },
      check(errors, next, old, path) {
        if (next !== undefined || old === undefined) return;
        errors.push(invalid(path, null, 'must not update from a positive integer to nil value'));
      },
    },
    tolerations: {
      check(errors, next, old, path) {
        if (next === old) return;
        const keepsAll = (old ?? []).every((one) =>
          next?.some((other) => toleratesSame(one, other)),
        );
        if (keepsAll) checkTolerations(errors, next, path);
        else
          errors.push(
            forbidden(path, 'existing toleration can not be modified except its tolerationSeconds'),
          );
      },
    },
    schedulingGates: {
      check(errors, next, old, path) {
        next?.forEach(({ name }, i) => {
          if (old?.some((gate) => gate.name === name)) return;
          const detail = `only deletion is allowed, but found new scheduling gate '${name}'`;
          errors.push(forbidden(`${path}[${i}].name`, detail));
        });
      },
    },
    terminationGracePeriodSeconds: {
      revert: (next, old) => (next === 1 && (old ?? 0) < 0 ? old : next),
    },
  };

const toleratesSame = (a: Toleration, b: Toleration): boolean =>
  isDeepEqual(without(a, 'tolerationSeconds'), without(b, 'tolerationSeconds'));

const updatable = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',');

export function checkSpecChange(errors: Errors, next: PodSpec, old: PodSpec): void {
  const reverted = { ...next };
  for (const name of Object.keys(mutableFields) as (keyof PodSpec)[]) {
    const { refuse, check, revert } = mutableFields[name] as MutableField<unknown>;
    const refusal = refuse?.(next[name], old[name], `spec.${name}`);
    if (refusal) {
      errors.push(refusal);
      return;
    }
    check?.(errors, next[name], old[name], `spec.${name}`);
    (reverted as Record<string, unknown>)[name] = revert
      ? revert(next[name], old[name])
      : old[name];
  }
  const rest = old.schedulingGates?.length ? checkNarrowed(errors, reverted, old) : reverted;
  if (isDeepEqual(rest, old)) return;
  const detail = `pod updates may not change fields other than ${updatable}`;
  errors.push(forbiddenChange('spec', detail, (release) => podSpecDiff(old, rest, release)));
}

const statusLists = ['containerStatuses', 'initContainerStatuses'] as const;

/** Reports each container that has left the terminated state although nothing restarts it. */
export function checkStatusChange(errors: Errors, next: Pod, { spec, status }: Pod): void {
  if ((spec.restartPolicy ?? 'Always') === 'Always') return;
  for (const list of statusLists) {
    const current = next.status?.[list];
    if (current === status?.[list]) continue;
    status?.[list]?.forEach(({ name, state }, i) => {
      const exit = state?.terminated;
      const now = exit && current?.find((other) => other.name === name);
      if (!exit || !now || now.state?.terminated || mayRunAgain(spec, name, exit.exitCode)) return;
      errors.push(
        forbidden(`status.${list}[${i}].state`, 'may not be transitioned to non-terminated state'),
      );
    });
  }
}

function mayRunAgain(spec: PodSpec, name: string, exitCode: number): boolean {
  const containers = allContainersOf(spec);
  return (
    restartsAfter(containers.find((one) => one.name === name) ?? { name }, spec, exitCode) ||
    containers.some((one) =>
      one.restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers'),
    )
  );
}

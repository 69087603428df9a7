/**
 * Security contexts of Pods and containers.
 * Follows pkg/apis/core/validation/validation.go.
 */
import { at, child, forbidden, invalid } from '../../field.ts';
import { goValue } from '../../go/syntax.ts';
import { isUserId } from '../../names.ts';
import type {
  AppArmorProfile,
  PodSecurityContext,
  PodSpec,
  SeccompProfile,
  SecurityContext,
  Sysctl,
} from '../../types.gen.ts';
import { checkAmong, checkShared, type Errors } from '../checks.ts';
import { type Check, each, fields, first, plain, rule } from '../rule-table.ts';
import { among, invalidIf, nonEmpty, requiredIf, unique } from '../value-rules.ts';
import { innerPath } from './validate-files.ts';

/** Validates a container's security context. */
export function checkSecurityContext(errors: Errors, context: SecurityContext, path: string): void {
  checkId(errors, child(path, 'runAsUser'), context.runAsUser);
  checkId(errors, child(path, 'runAsGroup'), context.runAsGroup);
  checkAmong(errors, child(path, 'procMount'), context.procMount, ['Default', 'Unmasked']);
  checkProfiles(errors, context, path);
  const isPrivileged = context.privileged || context.capabilities?.add?.includes('CAP_SYS_ADMIN');
  if (isPrivileged && context.allowPrivilegeEscalation === false)
    reportEscalationConflict(errors, context, path);
}

function reportEscalationConflict(errors: Errors, context: SecurityContext, path: string): void {
  const refuse = (what: string) =>
    errors.push(
      invalid(
        path,
        goValue('SecurityContext', context),
        `cannot set \`allowPrivilegeEscalation\` to false and ${what}`,
      ),
    );
  if (context.privileged === true) refuse('`privileged` to true');
  if (context.capabilities?.add?.includes('CAP_SYS_ADMIN'))
    refuse('`capabilities.Add` CAP_SYS_ADMIN');
}

/** Forbids the host's namespaces in a Pod with its own user namespace. The capitals are upstream's. */
export function checkHostNamespaces(errors: Errors, spec: PodSpec, path: string): void {
  const shared = { hostNetwork: spec.hostNetwork, HostPID: spec.hostPID, HostIPC: spec.hostIPC };
  for (const [name, isShared] of Object.entries(shared))
    if (isShared) errors.push(forbidden(child(path, name), 'when `hostUsers` is false'));
}

/** Validates a Pod's security context and its use of the host's PID namespace. */
export function checkPodSecurityContext(errors: Errors, spec: PodSpec, path: string): void {
  const context = spec.securityContext;
  if (context === undefined) return;
  if (spec.shareProcessNamespace === true && spec.hostPID === true) {
    errors.push(
      invalid(
        child(path, 'shareProcessNamespace'),
        true,
        'ShareProcessNamespace and HostPID cannot both be enabled',
      ),
    );
  }
  checkShared(errors, context, path, checkPodContext);
}

function checkPodContext(errors: Errors, context: PodSecurityContext, path: string): void {
  for (const name of ['fsGroup', 'runAsUser', 'runAsGroup'] as const)
    checkId(errors, child(path, name), context[name]);
  context.supplementalGroups?.forEach((group, index) =>
    checkId(errors, at(child(path, 'supplementalGroups'), index), group),
  );
  if (context.sysctls) checkSysctls(errors, context.sysctls, child(path, 'sysctls'));
  const {
    fsGroupChangePolicy: change,
    supplementalGroupsPolicy: groups,
    seLinuxChangePolicy: labels,
  } = context;
  checkAmong(errors, child(path, 'fsGroupChangePolicy'), change, ['Always', 'OnRootMismatch']);
  checkProfiles(errors, context, path);
  checkAmong(errors, child(path, 'supplementalGroupsPolicy'), groups, ['Merge', 'Strict']);
  checkAmong(errors, child(path, 'seLinuxChangePolicy'), labels, ['Recursive']);
}

/** Validates a user or group ID. */
function checkId(errors: Errors, path: string, id: number | undefined): void {
  if (id === undefined) return;
  for (const message of isUserId(id)) errors.push(invalid(path, id, message));
}

const sysctlFormat = '^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$';
const sysctlPattern = new RegExp(sysctlFormat);

const checkSysctls = plain<readonly Sysctl[]>(
  each(
    fields<Sysctl>({
      name: first(
        nonEmpty(),
        invalidIf(
          (name) => name.length > 253 || !sysctlPattern.test(name),
          `must have at most 253 characters and match regex ${sysctlFormat}`,
        ),
        unique(),
      ),
    }),
  ),
);

const builtInProfiles = ['RuntimeDefault', 'Unconfined'];
const profileType = (field: string): Check<string> =>
  first(nonEmpty(`type is required when ${field} is set`), among('Localhost', ...builtInProfiles));

const checkProfiles = fields<Pick<SecurityContext, 'seccompProfile' | 'appArmorProfile'>>({
  'seccompProfile?': fields<SeccompProfile>({
    type: profileType('seccompProfile'),
    localhostProfile: requiredIf(
      (file, { type }) => type === 'Localhost' && file === undefined,
      'must be set when seccomp type is Localhost',
    ),
    'localhostProfile?': first(
      rule(
        (_, path, profile) =>
          profile.type !== 'Localhost' &&
          invalid(
            path,
            goValue('SeccompProfile', profile),
            'can only be set when seccomp type is Localhost',
          ),
      ),
      innerPath,
    ),
  }),
  'appArmorProfile?': fields<AppArmorProfile>({
    type: profileType('appArmorProfile'),
    localhostProfile: requiredIf(
      (name, { type }) => type === 'Localhost' && !name,
      'must be set when AppArmor type is Localhost',
    ),
    'localhostProfile?': invalidIf(
      (_, { type }) => builtInProfiles.includes(type),
      'can only be set when AppArmor type is Localhost',
    ),
  }),
});

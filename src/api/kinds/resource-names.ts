/**
 * The standard resource names in quotas and limits. Follows pkg/apis/core/helper/helpers.go and
 * validation.go.
 */
import { goText } from '../../lib/go/text.ts';
import { invalid } from '../field.ts';
import { isQualifiedName, type Rule } from '../names.ts';
import { checkRule, type Errors } from './checks.ts';

const container = ['cpu', 'memory', 'ephemeral-storage'];
/** Resources that count objects. */
const objects = [
  'pods',
  'resourcequotas',
  'services',
  'replicationcontrollers',
  'secrets',
  'configmaps',
  'persistentvolumeclaims',
  'services.nodeports',
  'services.loadbalancers',
];
const quota = new Set([
  ...container,
  ...container.flatMap((name) => [`requests.${name}`, `limits.${name}`]),
  'requests.storage',
  ...objects,
]);

const isHuge = (name: string): boolean =>
  name.startsWith('hugepages-') || name.startsWith('requests.hugepages-');

export const isQuotaName = (name: string): boolean => quota.has(name) || isHuge(name);

const isNative = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/');

const isExtended = (name: string): boolean => !isNative(name) && !name.startsWith('requests.');

/** Whether amounts of this resource must be integers. */
export const isIntegerResource = (name: string): boolean =>
  objects.includes(name) || isExtended(name);

/** Whether requests for this resource may be less than limits. */
export const isOvercommitAllowed = (name: string): boolean =>
  isNative(name) && !name.startsWith('hugepages-');

/** Returns the rule that a name without a domain is a standard one. */
const standard =
  (isStandard: (name: string) => boolean, use: string): Rule =>
  (name) =>
    name.includes('/') || isStandard(name) ? [] : [`must be a standard resource ${use}`];

/** A malformed name passes this rule, because it has its own error. */
const standardType = standard(
  (name) => isQuotaName(name) || name === 'storage' || isQualifiedName(name).length > 0,
  'type or fully qualified',
);

/** Returns a check of the rules for all resource names, and then of those for one use. */
const nameCheck =
  (...rules: Rule[]) =>
  (errors: Errors, path: string, name: string): void => {
    if (container.includes(name)) return;
    checkRule(errors, path, name, isQualifiedName);
    for (const messagesOf of [standardType, ...rules])
      for (const message of messagesOf(name)) errors.push(invalid(path, goText(name), message));
  };

export const checkResourceName = nameCheck();
export const checkQuotaName = nameCheck(standard(isQuotaName, 'for quota'));
export const checkContainerName = nameCheck(
  standard((name) => name.startsWith('hugepages-'), 'for containers'),
  (name) =>
    isNative(name) || isExtended(name) ? [] : ["doesn't follow extended resource name standard"],
);

/**
 * Validates a Pod's references to its own fields and resources (the downward API).
 * The rules are those of pkg/apis/core/validation/validation.go.
 */
import { child, invalid, notSupported } from '../../field.ts';
import { isQualifiedName } from '../../names.ts';
import type { ObjectFieldSelector, ResourceFieldSelector } from '../../types.gen.ts';
import { canonicalQuantity } from '../resource-list.ts';
import { all, type Check, fields, first, rule, when } from '../rule-table.ts';
import { nonEmpty, oneOf } from '../value-rules.ts';

const identityFields = ['metadata.name', 'metadata.namespace', 'metadata.uid'];
const mapFields = ['metadata.annotations', 'metadata.labels'];
const runtimeFields = [
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
const unexposedFields = [
  'spec.hostname',
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
];
const knownFields = new Set([identityFields, mapFields, runtimeFields, unexposedFields].flat());

/** Matches `NAME['KEY']`. */
const subscripted = /^(?=.*'\]$)(.*?)\['(.*)'\]$/;

const fieldRefTo = (allowed: readonly string[]): Check<ObjectFieldSelector> =>
  when(
    ({ apiVersion, fieldPath }) => !apiVersion || !allowed.includes(fieldPath),
    first(
      fields<ObjectFieldSelector>({ apiVersion: nonEmpty() }),
      fields<ObjectFieldSelector>({ fieldPath: nonEmpty() }),
      rule(({ fieldPath }, path) => {
        const [, name = fieldPath, key] = subscripted.exec(fieldPath) ?? [];
        const place = child(path, 'fieldPath');
        if (!knownFields.has(name))
          return invalid(
            place,
            fieldPath,
            `error converting fieldPath: field label not supported: ${name}`,
          );
        if (key === undefined) return notSupported(place, name, allowed);
        if (!mapFields.includes(name)) return invalid(path, name, 'does not support subscript');
        const shown = name === 'metadata.labels' ? key : key.toLowerCase();
        return isQualifiedName(shown).map((message) => invalid(path, shown, message));
      }),
    ),
  );

export const envFieldRef = fieldRefTo([...identityFields, ...runtimeFields]);
export const volumeFieldRef = fieldRefTo([...mapFields, ...identityFields]);

const resources = ['limits', 'requests'].flatMap((bound) =>
  ['cpu', 'ephemeral-storage', 'memory'].map((name) => `${bound}.${name}`),
);
const byteUnits = '1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei';
/** The divisors of each resource. The first matching row applies. */
const divisors = [
  { pattern: /\.cpu$/, noun: 'cpu', units: '1m and 1' },
  { pattern: /^[^.]*\.memory(\.|$)/, noun: 'memory', units: byteUnits },
  { pattern: /^/, noun: 'local ephemeral storage', units: byteUnits },
].map(({ pattern, noun, units }) => ({
  pattern,
  allowed: ['0', ...units.split(/, | and /)],
  detail: `only divisor's values ${units} are supported with the ${noun} resource`,
}));

const exposedResource = fields<ResourceFieldSelector>({
  resource: when((name) => !/^(limits|requests)\.hugepages-/.test(name), oneOf(...resources)),
});
const fittingDivisor = fields<ResourceFieldSelector>({
  'divisor?': rule((divisor, path, { resource }) => {
    const { allowed, detail } = divisors.find(({ pattern }) => pattern.test(resource))!;
    return !allowed.includes(canonicalQuantity(divisor)) && invalid(path, resource, detail);
  }),
});

export const envResourceRef = all<ResourceFieldSelector>(exposedResource, fittingDivisor);
export const volumeResourceRef = all<ResourceFieldSelector>(
  first(fields<ResourceFieldSelector>({ containerName: nonEmpty() }), exposedResource),
  fittingDivisor,
);

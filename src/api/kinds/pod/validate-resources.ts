/**
 * Requests and limits of a container.
 * Follows pkg/apis/core/validation/validation.go (ValidateContainerResourceRequirements).
 */
import { at, child, forbidden, invalid, required } from '../../field.ts';
import {
  compareQuantities,
  parseQuantity,
  quantityProblem,
  quantityValue,
} from '../../quantity.ts';
import type { ResourceRequirements } from '../../types.gen.ts';
import { negativeMessage, type Errors } from '../checks.ts';
import { goQuantity } from '../go-quantity.ts';
import { checkContainerName } from '../resource-names.ts';

type List = Readonly<Record<string, string>>;

export function checkResources(
  errors: Errors,
  resources: ResourceRequirements | undefined,
  path: string,
  checkName = checkContainerName,
): void {
  if (resources === undefined) return;
  const { limits, requests } = resources;
  if (limits === undefined && requests === undefined) return;
  const limitsPath = child(path, 'limits');
  for (const name of sortedNames(limits)) {
    checkResource(errors, name, limits?.[name] ?? '0', at(limitsPath, name), checkName);
  }
  for (const name of sortedNames(requests)) {
    checkResource(
      errors,
      name,
      requests?.[name] ?? '0',
      at(child(path, 'requests'), name),
      checkName,
    );
    checkAgainstLimit(errors, name, resources, path);
  }
  const all = { ...limits, ...requests };
  const hasHuge = Object.keys(all).some((name) => name.startsWith('hugepages-'));
  if (hasHuge && all['cpu'] === undefined && all['memory'] === undefined) {
    errors.push(forbidden(path, 'HugePages require cpu or memory'));
  }
}

// Go iterates over maps in random order. Sorting by name keeps the errors deterministic.
function sortedNames(list: List | undefined): readonly string[] {
  if (list === undefined) return [];
  const names = Object.keys(list);
  return names.length > 1 ? names.sort() : names;
}

function checkResource(
  errors: Errors,
  name: string,
  text: string,
  path: string,
  checkName: typeof checkContainerName,
): void {
  if (name !== 'cpu' && name !== 'memory') checkName(errors, path, name);
  checkQuantity(errors, name, text, path);
  if (name.startsWith('hugepages-')) checkWholePages(errors, name, text, path);
}

function checkWholePages(errors: Errors, name: string, text: string, path: string): void {
  const size = name.slice('hugepages-'.length);
  if (!quantityProblem(size) && quantityValue(text) % quantityValue(size) === 0) return;
  errors.push(invalid(path, text, `${text} is not positive integer multiple of ${name}`));
}

/** Requires a non-negative quantity, and an integer for an extended resource. */
export function checkQuantity(errors: Errors, name: string, text: string, path: string): void {
  if (quantityProblem(text) !== undefined) return;
  const { nanos } = parseQuantity(text);
  if (nanos < 0n) errors.push(invalid(path, text, negativeMessage));
  if (isExtended(name) && nanos % 1_000_000_000n !== 0n) {
    errors.push(invalid(path, goQuantity(text), 'must be an integer'));
  }
}

/** Whether this is an extended resource, such as `vendor.example/thing`. */
const isExtended = (name: string): boolean =>
  name.includes('/') && !name.includes('kubernetes.io/');

function checkAgainstLimit(
  errors: Errors,
  name: string,
  { limits, requests }: ResourceRequirements,
  path: string,
): void {
  const [limit, request = '0'] = [limits?.[name], requests?.[name]];
  const canOvercommit = !isExtended(name) && !name.startsWith('hugepages-');
  if (limit === undefined) {
    if (!canOvercommit) {
      errors.push(
        required(child(path, 'limits'), 'Limit must be set for non overcommitable resources'),
      );
    }
    return;
  }
  if (limit === request || quantityProblem(limit) || quantityProblem(request)) return;
  const order = compareQuantities(parseQuantity(request), parseQuantity(limit));
  if (order === 0 || (canOvercommit && order < 0)) return;
  const rule = canOvercommit ? 'less than or equal to' : 'equal to';
  errors.push(
    invalid(child(path, 'requests'), request, `must be ${rule} ${name} limit of ${limit}`),
  );
}

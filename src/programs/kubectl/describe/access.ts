/** `describe role`, `clusterrole`, `rolebinding`, `clusterrolebinding`. */
import type { ObjectMeta } from '../../../api/object.ts';
import type { Role, RoleBinding } from '../../../api/types.gen.ts';
import type { Describer } from './describer.ts';
import { writeAnnotations, writeLabels, sortByText } from './metadata.ts';
import type { DescribeWriter } from './writer.ts';
import { permissionsOf } from '../permissions.ts';

/** A rule of a Role. */
export type PolicyRule = NonNullable<Role['rules']>[number];

/** One row of the table: one resource or URL, at most one name, and all verbs for it. */
interface Line {
  readonly group: string;
  /** Undefined for a rule about a URL. */
  readonly resource: string | undefined;
  readonly names: readonly string[];
  readonly urls: readonly string[];
  readonly verbs: readonly string[];
}

/** Formats rules as table rows: resources, URLs, names, verbs. */
export const ruleRows = (rules: readonly PolicyRule[]): readonly string[] => {
  const lines = new Map<string | number, Line>();
  for (const [index, permission] of rules.flatMap(permissionsOf).entries()) {
    const {
      apiGroups,
      resources,
      resourceNames: names = [],
      nonResourceURLs: urls = [],
    } = permission;
    // The verbs of one resource share a row. Those of a URL do not.
    const key = urls.length > 0 ? index : JSON.stringify([apiGroups, resources, names]);
    const verbs = [...new Set([lines.get(key), permission].flatMap((one) => one?.verbs ?? []))];
    lines.set(key, { group: apiGroups?.[0] ?? '', resource: resources?.[0], names, urls, verbs });
  }
  return sortByText([...lines.values()], sortKey).map(
    (line) =>
      `${resourceText(line)}\t${list(line.urls)}\t${list(line.names)}\t${list(line.verbs)}\n`,
  );
};

// oxlint-disable-next-line require-yield -- a role's description needs nothing else
export const describeRole: Describer = function* (w, { object }) {
  const { metadata, rules = [] } = object as unknown as Role;
  writeNamed(w, metadata);
  w.write(0, 'PolicyRule:\n');
  w.write(1, 'Resources\tNon-Resource URLs\tResource Names\tVerbs\n');
  w.write(1, '---------\t-----------------\t--------------\t-----\n');
  for (const row of ruleRows(rules ?? [])) w.write(1, row);
};

// oxlint-disable-next-line require-yield -- a binding's description needs nothing else
export const describeRoleBinding: Describer = function* (w, { object }) {
  const { metadata, roleRef, subjects } = object as unknown as RoleBinding;
  writeNamed(w, metadata);
  w.write(0, 'Role:\n');
  w.field(1, 'Kind', roleRef.kind);
  w.field(1, 'Name', roleRef.name);
  w.write(0, 'Subjects:\n');
  w.write(1, 'Kind\tName\tNamespace\n');
  w.write(1, '----\t----\t---------\n');
  for (const { kind, name, namespace = '' } of subjects ?? []) {
    w.write(1, `${kind}\t${name}\t${namespace}\n`);
  }
};

/** Writes the name, labels and annotations. kubectl omits the namespace even for a Role. */
function writeNamed(w: DescribeWriter, { name, labels, annotations }: ObjectMeta): void {
  w.field(0, 'Name', name);
  writeLabels(w, 'Labels', labels);
  writeAnnotations(w, 'Annotations', annotations);
}

const list = (items: readonly string[]): string => `[${items.join(' ')}]`;

/** Rows are sorted by the Go string of their rule. */
const sortKey = ({ group, resource, names, urls, verbs }: Line): string =>
  `&PolicyRule{Verbs:${list(verbs)},APIGroups:${resource === undefined ? '[]' : `[${group}]`},` +
  `Resources:[${resource ?? ''}],ResourceNames:${list(names)},NonResourceURLs:${list(urls)},}`;

/** `deployments.apps/scale`. */
function resourceText({ group, resource }: Line): string {
  if (resource === undefined) return '';
  const slash = resource.indexOf('/');
  const [plural, subresource] =
    slash < 0 ? [resource, ''] : [resource.slice(0, slash), resource.slice(slash)];
  return `${plural}${group === '' ? '' : `.${group}`}${subresource}`;
}

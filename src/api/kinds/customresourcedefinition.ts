import { validateDefinition } from '../crd/definition-validation.ts';
import { defineKind } from '../kind.ts';
import type { CustomResourceDefinition } from '../types.gen.ts';
import {
  creationTimeColumn,
  describeColumns,
  nameColumn,
  type PlainColumn,
  text,
  wide,
} from './columns.ts';
import { definitionDefaults } from './customresourcedefinition-defaults.ts';
import { storedVerbs, isSpecChanged, prepareSpecAndStatus } from './strategy.ts';

/** Follows apiextensions-apiserver pkg/registry/customresourcedefinition/strategy.go. */
const prepare = prepareSpecAndStatus<CustomResourceDefinition>({
  freshStatus: ({ spec }) => ({
    acceptedNames: { plural: '', kind: '' },
    conditions: [],
    storedVersions: spec.versions
      .filter(({ storage }) => storage)
      .slice(0, 1)
      .map(({ name }) => name),
  }),
  isChanged: isSpecChanged,
});

/** Also adds the current storage version to `status.storedVersions`. */
function prepareDefinition(
  next: CustomResourceDefinition,
  previous: CustomResourceDefinition | undefined,
  part: '' | 'status',
): CustomResourceDefinition {
  const prepared = prepare(next, previous, part);
  if (part === 'status') return prepared;
  const storage = prepared.spec.versions.find((version) => version.storage)?.name;
  const stored = prepared.status?.storedVersions ?? [];
  if (storage === undefined || stored.includes(storage)) return prepared;
  return { ...prepared, status: { ...prepared.status, storedVersions: [...stored, storage] } };
}

type DefinitionColumn = PlainColumn<CustomResourceDefinition>;

const added = (column: DefinitionColumn): DefinitionColumn => ({
  ...column,
  since: 'definitionColumns',
});

const servedVersions = ({ spec }: CustomResourceDefinition): string =>
  spec.versions
    .filter(({ served }) => served)
    .map(({ name, storage }) => (storage ? `${name}(storage)` : name))
    .sort()
    .join(',');

const isEstablished = ({ status }: CustomResourceDefinition): boolean =>
  status?.conditions?.find(({ type }) => type === 'Established')?.status === 'True';

export const customResourceDefinition = defineKind<CustomResourceDefinition>({
  group: 'apiextensions.k8s.io',
  version: 'v1',
  kind: 'CustomResourceDefinition',
  plural: 'customresourcedefinitions',
  singular: 'customresourcedefinition',
  shortNames: ['crd', 'crds'],
  categories: ['api-extensions'],
  namespaced: false,
  verbs: storedVerbs,
  subresources: ['status'],
  schema: 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition',
  defaults: definitionDefaults,
  prepare: prepareDefinition,
  validate: validateDefinition,
  columns: describeColumns<CustomResourceDefinition>(
    'customresourcedefinitions.apiextensions.k8s.io',
    [
      nameColumn,
      added(text('Scope', ({ spec }) => spec.scope)),
      added(text('Versions', servedVersions)),
      creationTimeColumn,
      added(wide('Group', ({ spec }) => spec.group)),
      added(wide('Kind', ({ spec }) => spec.names.kind)),
      added(wide('ShortNames', ({ spec }) => spec.names.shortNames?.join(',') ?? '')),
      added({ ...wide('Established', isEstablished), type: 'boolean' }),
    ],
  ),
});

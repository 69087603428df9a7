import { defineKind } from '../kind.ts';
import type { IngressClass } from '../types.gen.ts';
import { ageColumn, describeColumns, nameColumn, text, changedBy } from './columns.ts';
import { validateIngressClass } from './ingress-validation.ts';
import { fillAbsent, mapField } from './path-copy.ts';
import { prepareWithGeneration, storedVerbs } from './strategy.ts';

export const ingressClass = defineKind<IngressClass>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'IngressClass',
  plural: 'ingressclasses',
  singular: 'ingressclass',
  shortNames: [],
  categories: [],
  namespaced: false,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.networking.v1.IngressClass',
  defaults: (object) =>
    mapField(object, 'spec', (spec) =>
      mapField(spec, 'parameters', (parameters) => fillAbsent(parameters, { scope: 'Cluster' })),
    ),
  prepare: prepareWithGeneration<IngressClass>(({ spec }) => spec),
  validate: validateIngressClass,
  columns: describeColumns<IngressClass>('ingressclasses.networking.k8s.io', [
    ...changedBy('ingressClassShowsDefault', nameColumn, ({ metadata: { name, annotations } }) =>
      annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true'
        ? `${name} (default)`
        : name,
    ),
    text('Controller', ({ spec }) => spec?.controller ?? ''),
    text('Parameters', ({ spec }) => {
      const parameters = spec?.parameters;
      if (parameters === undefined) return '<none>';
      const group = parameters.apiGroup === undefined ? '' : `.${parameters.apiGroup}`;
      return `${parameters.kind}${group}/${parameters.name}`;
    }),
    ageColumn,
  ]),
});

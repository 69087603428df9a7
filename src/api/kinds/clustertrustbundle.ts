import { defineKind } from '../kind.ts';
import type { ClusterTrustBundle } from '../types.gen.ts';
import { nameIsPathSegment } from '../names.ts';
import { describeColumns, nameColumn, text } from './columns.ts';
import { validateMetadata } from './metadata.ts';
import { storedVerbs } from './strategy.ts';

export const clusterTrustBundle = defineKind<ClusterTrustBundle>({
  group: 'certificates.k8s.io',
  version: 'v1',
  kind: 'ClusterTrustBundle',
  plural: 'clustertrustbundles',
  singular: 'clustertrustbundle',
  shortNames: [],
  categories: [],
  namespaced: false,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.certificates.v1.ClusterTrustBundle',
  validate: validateMetadata({ namespaced: false, name: nameIsPathSegment }),
  selectableFields: ({ spec }) => ({ 'spec.signerName': spec.signerName ?? '' }),
  columns: describeColumns<ClusterTrustBundle>('clustertrustbundles.certificates.k8s.io', [
    nameColumn,
    text('SignerName', ({ spec }) => spec.signerName ?? '<none>'),
  ]),
});

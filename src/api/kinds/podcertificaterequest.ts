import { defineKind } from '../kind.ts';
import type { PodCertificateRequest } from '../types.gen.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { describeColumns, formatLabels, nameColumn, text } from './columns.ts';
import { validateMetadata } from './metadata.ts';
import { fillAbsent, mapField } from './path-copy.ts';
import { prepareSpecAndStatus, storedVerbs } from './strategy.ts';

export const podCertificateRequest = defineKind<PodCertificateRequest>({
  group: 'certificates.k8s.io',
  version: 'v1',
  kind: 'PodCertificateRequest',
  plural: 'podcertificaterequests',
  singular: 'podcertificaterequest',
  shortNames: [],
  categories: [],
  namespaced: true,
  verbs: storedVerbs,
  subresources: ['status'],
  schema: 'io.k8s.api.certificates.v1.PodCertificateRequest',
  defaults: (request) =>
    mapField(request, 'spec', (spec) => fillAbsent(spec, { maxExpirationSeconds: 86_400 })),
  prepare: prepareSpecAndStatus<PodCertificateRequest>({ freshStatus: () => ({}) }),
  validate: validateMetadata({ namespaced: true, name: nameIsDnsSubdomain }),
  columns: describeColumns<PodCertificateRequest>('podcertificaterequests.certificates.k8s.io', [
    nameColumn,
    text('PodName', ({ spec }) => spec.podName),
    text('ServiceAccountName', ({ spec }) => spec.serviceAccountName),
    text('NodeName', ({ spec }) => spec.nodeName),
    text('SignerName', ({ spec }) => spec.signerName),
    text('State', ({ status }) => status.conditions?.at(-1)?.type ?? 'Pending'),
    text('UnverifiedUserAnnotations', ({ spec }) => formatLabels(spec.unverifiedUserAnnotations)),
  ]),
});

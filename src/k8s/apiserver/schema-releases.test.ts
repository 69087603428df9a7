import { describe, expect, it } from 'vitest';
import { encodeProtobuf } from '../../api/protobuf-encoder.ts';
import { decodeProtobuf } from '../../cli/bridge/protobuf.ts';
import type { JsonObject } from '../../lib/json.ts';
import { type Minor, minors, newestOf } from '../../lib/kubernetes/releases.ts';
import { type Rig, startRig } from './testing.ts';

const rigs = new Map<Minor, Rig>();
function rigOf(minor: Minor): Rig {
  const rig = rigs.get(minor) ?? startRig({ release: newestOf(minor) });
  rigs.set(minor, rig);
  return rig;
}
const before = (minor: Minor) => minors[minors.indexOf(minor) - 1] as Minor;

const create = (minor: Minor, path: string, body: object) =>
  rigOf(minor).request({
    method: 'POST',
    path,
    query: { dryRun: 'All', fieldValidation: 'Strict' },
    body: { metadata: { name: 'a' }, ...body } as JsonObject,
  });

const container = { name: 'c', image: 'nginx' };
const createPod = (minor: Minor, spec: object) =>
  create(minor, '/api/v1/namespaces/default/pods', { spec: { containers: [container], ...spec } });

describe('fields', () => {
  it.each<[string, Minor, object]>([
    ['limits', '1.34', { resources: { limits: { cpu: '1' } } }],
    ['resourceClaims', '1.34', { resourceClaims: [{ name: 'a', resourceClaimName: 'a' }] }],
    ['hostnameOverride', '1.35', { hostnameOverride: 'a' }],
    [
      'picture',
      '1.35',
      {
        volumes: [{ name: 'picture', image: { reference: 'nginx' } }],
        containers: [{ ...container, volumeMounts: [{ name: 'picture', mountPath: '/a' }] }],
      },
    ],
    [
      'clusterTrustBundle',
      '1.37',
      {
        volumes: [
          { name: 'a', projected: { sources: [{ clusterTrustBundle: { name: 'a', path: 'a' } }] } },
        ],
      },
    ],
  ])('a Pod keeps "%s" from %s on', (word, since, spec) => {
    const [older, newer] = [createPod(before(since), spec), createPod(since, spec)];
    expect([older.status, newer.status]).toEqual([201, 201]);
    expect(JSON.stringify(older.body)).not.toContain(word);
    expect(older.notes?.[0]).toMatch(new RegExp(`needs Kubernetes ${since} or later.*dropped$`));
    expect(JSON.stringify(newer.body)).toContain(word);
    expect(newer.notes).toBeUndefined();
  });

  it.each<[Minor, object, number, string]>([
    ['1.33', { hostnameOverride: 'a' }, 400, 'spec.hostnameOverride needs Kubernetes 1.35'],
    ['1.35', { workloadRef: {} }, 201, 'needs the feature gate GenericWorkload'],
    ['1.36', { workloadRef: {} }, 400, 'was removed after Kubernetes 1.35'],
    ['1.36', { volumes: [{ name: 'a', emptyDir: { mode: 1 } }] }, 400, '1.37 and the feature gate'],
    ['1.37', { tolerations: [{ key: 'a', operator: 'Gt' }] }, 422, 'the value Gt needs'],
  ])('%s answers %j with %i and a note', (...[minor, spec, status, note]) => {
    expect(createPod(minor, spec)).toMatchObject({
      status,
      notes: [expect.stringContaining(note)],
    });
  });

  it("names the gate of a StatefulSet's Recreate", () => {
    const spec = { updateStrategy: { type: 'Recreate' } };
    const { notes } = create('1.37', '/apis/apps/v1/namespaces/default/statefulsets', { spec });
    expect(notes?.[0]).toContain('StatefulSetRecreateStrategy');
  });

  it('lists a field in the OpenAPI document from its release on', () => {
    const text = (minor: Minor) => JSON.stringify(rigOf(minor).get('/openapi/v3/api/v1'));
    expect(minors.filter((minor) => text(minor).includes('schedulingGroup'))).toEqual(
      minors.slice(minors.indexOf('1.36')),
    );
  });

  it('encodes and decodes newer fields as protobuf', () => {
    const pod = { apiVersion: 'v1', kind: 'Pod', spec: { hostnameOverride: 'a' } };
    expect(decodeProtobuf(Buffer.from(encodeProtobuf(pod) ?? []))).toMatchObject(pod);
  });
});

it.each<[string, Minor, string]>([
  ['resource/deviceclasses', '1.34', 'Name Age'],
  ['resource/namespaces/default/resourceclaims', '1.34', 'Name State Age'],
  ['resource/namespaces/default/resourceclaimtemplates', '1.34', 'Name Age'],
  ['resource/resourceslices', '1.34', 'Name Node Driver Pool Age'],
  ['storage/volumeattributesclasses', '1.34', 'Name DriverName Age'],
  ['admissionregistration/mutatingadmissionpolicies', '1.36', 'Name Mutations ParamKind Age'],
  ['admissionregistration/mutatingadmissionpolicybindings', '1.36', 'Name PolicyName ParamRef Age'],
  ['certificates/clustertrustbundles', '1.37', 'Name SignerName'],
  [
    'certificates/namespaces/default/podcertificaterequests',
    '1.37',
    'Name PodName ServiceAccountName NodeName SignerName State UnverifiedUserAnnotations',
  ],
  ['resource/devicetaintrules', '1.37', 'Name Key Value Effect TimeAdded Age'],
  ['storagemigration/storageversionmigrations', '1.37', 'Name Resource Status'],
])('%s is served from %s on, with a warning', (resource, since, columns) => {
  const path = `/apis/${resource.replace('/', '.k8s.io/v1/')}`;
  expect(create(before(since), path, {}).status).toBe(404);
  const required = resource.startsWith('storage/')
    ? { driverName: 'a', parameters: { a: 'b' } }
    : {};
  const body = { metadata: { name: 'a' }, ...required } as JsonObject;
  expect(rigOf(since).request({ method: 'POST', path, body }).headers?.['warning']).toContain(
    'does not simulate',
  );
  const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
  expect(rigOf(since).request({ method: 'GET', path, headers }).body).toMatchObject({
    columnDefinitions: columns.split(' ').map((name) => ({ name })),
    rows: [{ cells: columns.split(' ').map(() => expect.anything()) }],
  });
});

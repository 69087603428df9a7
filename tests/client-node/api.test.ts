/**
 * Tests the API with the official client: objects, patches, errors, watches, informers and Leases.
 */
import {
  ApiException,
  AppsV1Api,
  CoordinationV1Api,
  CoreV1Api,
  CustomObjectsApi,
  type KubernetesListObject,
  KubernetesObjectApi,
  makeInformer,
  PatchStrategy,
  setHeaderOptions,
  type V1ConfigMap,
  type V1Lease,
  Watch,
} from '@kubernetes/client-node';
import { afterAll, expect, test, vi } from 'vitest';
import { serveCluster, until } from './rig.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });
const world = await serveCluster();
const namespace = 'default';
afterAll(() => world.cluster.close());

const core = () => world.config.makeApiClient(CoreV1Api);
const map = (name: string, data: Record<string, string>): V1ConfigMap => ({
  metadata: { name, labels: { of: 'client' } },
  data,
});

/** Returns the ApiException that a call throws. Fails if the call succeeds. */
async function apiErrorOf(call: Promise<unknown>): Promise<ApiException<string>> {
  try {
    await call;
  } catch (problem) {
    if (problem instanceof ApiException) return problem as ApiException<string>;
    throw problem;
  }
  throw new Error('it was not refused');
}

test('the client loads the kubeconfig that `serve` writes', () => {
  expect(world.config.getCurrentCluster()?.server).toBe(world.server.url);
  expect(world.config.getCurrentUser()?.name).toBe('kubernetes-admin');
});

test('the typed API creates, reads, replaces, lists and deletes an object', async () => {
  const made = await core().createNamespacedConfigMap({
    namespace,
    body: map('typed', { a: '1' }),
  });
  expect(made.metadata?.creationTimestamp).toBeInstanceOf(Date);
  const body = { ...made, data: { a: '2' } };
  const next = await core().replaceNamespacedConfigMap({ name: 'typed', namespace, body });
  expect(next.data).toEqual({ a: '2' });
  const stale = await apiErrorOf(
    core().replaceNamespacedConfigMap({ name: 'typed', namespace, body }),
  );
  expect([stale.code, JSON.parse(stale.body)]).toMatchObject([409, { reason: 'Conflict' }]);
  const { items } = await core().listNamespacedConfigMap({ namespace, labelSelector: 'of=client' });
  expect(items.map(({ metadata }) => metadata?.name)).toEqual(['typed']);
  await core().deleteNamespacedConfigMap({ name: 'typed', namespace });
  const gone = await apiErrorOf(core().readNamespacedConfigMap({ name: 'typed', namespace }));
  expect([gone.code, JSON.parse(gone.body)]).toMatchObject([
    404,
    { kind: 'Status', reason: 'NotFound', message: 'configmaps "typed" not found' },
  ]);
});

test('lists are paginated with limit and continue', async () => {
  for (const name of ['p1', 'p2', 'p3']) {
    await core().createNamespacedConfigMap({ namespace, body: map(name, {}) });
  }
  const found: string[] = [];
  let _continue: string | undefined;
  do {
    const page = await core().listNamespacedConfigMap({
      namespace,
      labelSelector: 'of=client',
      limit: 2,
      ...(_continue ? { _continue } : {}),
    });
    found.push(...page.items.map(({ metadata }) => metadata?.name ?? ''));
    ({ _continue } = page.metadata ?? {});
  } while (_continue);
  expect(found).toEqual(['p1', 'p2', 'p3']);
  await core().deleteCollectionNamespacedConfigMap({ namespace, labelSelector: 'of=client' });
});

test('strategic merge, merge, JSON and apply patches change a Deployment', async () => {
  const apps = world.config.makeApiClient(AppsV1Api);
  const labels = { app: 'patched' };
  const container = { name: 'a', image: 'nginx:1.27' };
  await apps.createNamespacedDeployment({
    namespace,
    body: {
      // The JSON patch below needs `annotations`, and the controller may not have added its own yet.
      metadata: { name: 'patched', annotations: { team: 'shop' } },
      spec: {
        replicas: 0,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: [container] } },
      },
    },
  });
  const patch = async (kind: string, body: object) =>
    await apps.patchNamespacedDeployment(
      {
        name: 'patched',
        namespace,
        body,
        fieldManager: 'client',
        ...(kind === PatchStrategy.ServerSideApply ? { force: true } : {}),
      },
      setHeaderOptions('Content-Type', kind),
    );
  const template = { spec: { containers: [{ name: 'b', image: 'busybox:1.36' }] } };
  const strategic = await patch(PatchStrategy.StrategicMergePatch, { spec: { template } });
  expect(strategic.spec?.template.spec?.containers.map(({ name }) => name)).toEqual(['b', 'a']);
  const merged = await patch(PatchStrategy.MergePatch, { spec: { template } });
  expect(merged.spec?.template.spec?.containers.map(({ name }) => name)).toEqual(['b']);
  const json = await patch(PatchStrategy.JsonPatch, [
    { op: 'replace', path: '/spec/paused', value: true },
    { op: 'add', path: '/metadata/annotations/x', value: 'y' },
  ] as never);
  // The server's JSON Patch library lets `replace` add a field, but only if its parent exists.
  expect(json.spec?.paused).toBe(true);
  const nowhere = [{ op: 'add', path: '/spec/strategy/none/x', value: 1 }];
  await expect(patch(PatchStrategy.JsonPatch, nowhere)).rejects.toMatchObject({ code: 422 });
  const applied = await patch(PatchStrategy.ServerSideApply, {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'patched' },
    spec: { paused: true },
  });
  expect(applied.spec?.paused).toBe(true);
  expect(applied.metadata?.managedFields?.map(({ operation }) => operation)).toContain('Apply');
  const scaled = await apps.replaceNamespacedDeploymentScale({
    name: 'patched',
    namespace,
    body: { metadata: { name: 'patched', namespace }, spec: { replicas: 1 } },
  });
  expect(scaled.spec?.replicas).toBe(1);
});

test('the generic object API creates, patches and deletes objects, and reports invalid ones', async () => {
  const api = KubernetesObjectApi.makeApiClient(world.config);
  const head = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'plain', namespace } };
  await api.create({ ...head, data: { a: '1' } } as never);
  const patched = await api.patch({ ...head, data: { b: '2' } } as never);
  expect(patched).toMatchObject({ data: { a: '1', b: '2' } });
  expect(await api.read(head)).toMatchObject({ data: { a: '1', b: '2' } });
  const list = await api.list('v1', 'ConfigMap', namespace);
  expect(list.items.map(({ metadata }) => metadata?.name)).toContain('plain');
  expect(await api.delete(head)).toMatchObject({ status: 'Success' });
  const bad = await apiErrorOf(
    api.create({ ...head, metadata: { name: 'No!', namespace } } as never),
  );
  expect(JSON.parse(bad.body)).toMatchObject({
    code: 422,
    reason: 'Invalid',
    details: { causes: [{ field: 'metadata.name' }] },
  });
});

test('the custom objects API lists a resource by group and version', async () => {
  const group = { group: 'apps', version: 'v1', namespace, plural: 'deployments' };
  const found = (await world.config
    .makeApiClient(CustomObjectsApi)
    .listNamespacedCustomObject(group)) as { kind: string };
  expect(found.kind).toBe('DeploymentList');
});

test('a watch receives ADDED and DELETED events', async () => {
  const events: string[] = [];
  const gone = await new Watch(world.config).watch(
    `/api/v1/namespaces/${namespace}/configmaps`,
    { labelSelector: 'of=client' },
    (type: string, { metadata }: V1ConfigMap) => events.push(`${type} ${metadata?.name}`),
    () => undefined,
  );
  await core().createNamespacedConfigMap({ namespace, body: map('seen', {}) });
  await core().deleteNamespacedConfigMap({ name: 'seen', namespace });
  await until(() => events.length === 2);
  gone.abort();
  expect(events).toEqual(['ADDED seen', 'DELETED seen']);
});

/** Creates a ConfigMap informer whose first list reports the given resourceVersion. */
function informer(version: string | undefined) {
  let lists = 0;
  const listed = async (): Promise<KubernetesListObject<V1ConfigMap>> => {
    const list = await core().listNamespacedConfigMap({ namespace, labelSelector: 'of=client' });
    lists += 1;
    if (lists === 1 && version !== undefined && list.metadata !== undefined) {
      list.metadata.resourceVersion = version;
    }
    return list as KubernetesListObject<V1ConfigMap>;
  };
  const where = `/api/v1/namespaces/${namespace}/configmaps`;
  const made = makeInformer(world.config, where, listed, 'of=client');
  made.on('error', () => void made.start());
  return {
    made,
    names: () => made.list().map(({ metadata }) => metadata?.name),
    lists: () => lists,
  };
}

test('an informer lists again when its resourceVersion has expired', async () => {
  await core().createNamespacedConfigMap({ namespace, body: map('old', {}) });
  // A resourceVersion expires after enough writes and enough time.
  const { metadata } = await core().listNamespacedConfigMap({ namespace });
  const touch = async (times: number) => {
    for (let i = 0; i < times; i += 1) {
      const body = { data: { at: String(i) } };
      const patch = setHeaderOptions('Content-Type', PatchStrategy.MergePatch);
      await core().patchNamespacedConfigMap({ name: 'old', namespace, body }, patch);
    }
  };
  await touch(210);
  await world.cluster.advance(90_000);
  await touch(10);
  const { made, names, lists } = informer(metadata?.resourceVersion);
  await made.start();
  await until(() => lists() > 1);
  await core().createNamespacedConfigMap({ namespace, body: map('new', {}) });
  await until(() => names().length === 2);
  expect(names().toSorted()).toEqual(['new', 'old']);
  await made.stop();
});

test('an informer recovers after its connection is closed', async () => {
  const { made, names } = informer(undefined);
  await made.start();
  await until(() => names().length === 2);
  await world.server.close();
  await world.cluster.serve({ http: true, port: Number(new URL(world.server.url).port) });
  await core().deleteNamespacedConfigMap({ name: 'old', namespace });
  await until(() => names().length === 1);
  expect(names()).toEqual(['new']);
  await made.stop();
});

test('a Lease elects one leader, and another client takes over after it is released', async () => {
  const api = world.config.makeApiClient(CoordinationV1Api);
  const where = { name: 'leader', namespace };
  /** Upstream's tryAcquireOrRenew, without its clock. */
  const acquire = async (me: string): Promise<boolean> => {
    try {
      const lease = await api.readNamespacedLease(where);
      const holder = lease.spec?.holderIdentity ?? '';
      if (holder !== '' && holder !== me) return false;
      const spec: V1Lease['spec'] = {
        ...lease.spec,
        holderIdentity: me,
        leaseTransitions: (lease.spec?.leaseTransitions ?? 0) + 1,
      };
      await api.replaceNamespacedLease({ ...where, body: { ...lease, spec } });
      return true;
    } catch (problem) {
      if (!(problem instanceof ApiException)) throw problem;
      if (problem.code === 409) return false;
      const body = { metadata: { name: 'leader' }, spec: { holderIdentity: me } };
      return await api.createNamespacedLease({ namespace, body }).then(
        () => true,
        () => false,
      );
    }
  };
  const first = await Promise.all(['a', 'b', 'c'].map(acquire));
  expect(first.filter(Boolean)).toHaveLength(1);
  const leader = ['a', 'b', 'c'][first.indexOf(true)] ?? '';
  expect(await acquire(leader)).toBe(true);
  expect(await acquire('d')).toBe(false);
  const lease = await api.readNamespacedLease(where);
  await api.replaceNamespacedLease({ ...where, body: { ...lease, spec: { holderIdentity: '' } } });
  const next = await Promise.all(['d', 'e'].map(acquire));
  expect(next.filter(Boolean)).toHaveLength(1);
});

/** The kubelet recovers from races and outages. Each test provokes a bug that a chaos run once found. */
import { describe, expect, test } from 'vitest';
import type { Node, Pod } from '../../api/types.gen.ts';
import type { Intercept } from '../client/testing.ts';
import { KubeletRig } from './testing.ts';

const podPath = '/api/v1/namespaces/default/pods/web';
const nodePath = '/api/v1/nodes/m1';
/** The kubelet's 10 s period for statuses and retries, and a second to spare. */
const onePeriodMs = 11_000;

/** Returns a node on which the Pod `web` is ready. */
function startReadyPod(): KubeletRig {
  const rig = new KubeletRig();
  rig.run(2_000);
  rig.create({
    metadata: { name: 'web' },
    spec: { containers: [{ name: 'c', image: 'nginx:1.14.2' }] },
  });
  rig.runUntil(() => rig.isReady('web'));
  return rig;
}

/** Puts an interceptor in front of the rig's own. */
function intercept(rig: KubeletRig, first: Intercept): void {
  const next = rig.server.intercept;
  rig.server.intercept = (request) => first(request) ?? next?.(request);
}

/** Overwrites an object's Ready condition, as the node lifecycle controller does. */
function setReadyCondition(rig: KubeletRig, path: string, status: string): void {
  const object = rig.server.objects.get(path) as Pod | Node;
  const conditions = object.status?.conditions?.map((condition) =>
    condition.type === 'Ready' ? { ...condition, status } : condition,
  );
  rig.server.put(path, { ...object, status: { ...object.status, conditions } });
}

test('a second deletion with a shorter grace period does not cancel the cleanup of a stopped Pod', () => {
  const rig = startReadyPod();
  rig.delete('web', 30);
  // The cleanup starts when the containers have stopped, and takes at least 100 ms.
  for (let ms = 0; ms < 5_000 && rig.pod('web')?.status?.phase === 'Running'; ms++) rig.run(1);
  expect(rig.pod('web')?.status?.phase).toBe('Succeeded');
  rig.delete('web', 1);
  rig.run(2_000);
  expect(rig.pod('web')).toBeUndefined();
});

test('a container that died while containerd was down is restarted when containerd is back', () => {
  const rig = startReadyPod();
  const processes = [...rig.machine.processes.values()];
  processes.find(({ program }) => program.name === 'containerd')?.kill('SIGKILL');
  [...rig.runtime.containers.values()][0]?.process?.kill('SIGKILL');
  rig.run(3_000);
  expect(rig.pod('web')?.status?.containerStatuses).toMatchObject([{ restartCount: 0 }]);
  rig.startContainerd();
  rig.run(5_000);
  expect(rig.pod('web')?.status?.containerStatuses).toMatchObject([
    { restartCount: 1, ready: true },
  ]);
});

test('a Node that the control plane marked Unknown is Ready at the next status update', () => {
  const rig = startReadyPod();
  // Until it has reported the Pod's image, the kubelet has another reason to write.
  rig.run(onePeriodMs);
  setReadyCondition(rig, nodePath, 'Unknown');
  rig.run(onePeriodMs);
  const { status } = rig.server.objects.get(nodePath) as Node;
  expect(status?.conditions?.find(({ type }) => type === 'Ready')?.status).toBe('True');
});

describe('a healthy Pod that the control plane marked not ready', () => {
  test('becomes ready again', () => {
    const rig = startReadyPod();
    setReadyCondition(rig, podPath, 'False');
    rig.run(onePeriodMs);
    expect(rig.isReady('web')).toBe(true);
  });

  test('becomes ready again if the kubelet has not written its status since a restart', () => {
    const rig = startReadyPod();
    const { patches } = rig;
    rig.kubelet?.kill('SIGKILL');
    rig.startKubelet();
    rig.run(5_000);
    expect(rig.patches).toBe(patches);
    setReadyCondition(rig, podPath, 'False');
    rig.run(onePeriodMs);
    expect(rig.isReady('web')).toBe(true);
  });

  test('becomes ready again if it was marked during a status patch without conditions', () => {
    const rig = startReadyPod();
    let wasMarked = false;
    intercept(rig, ({ method, path }) => {
      const isFirstPatch = method === 'PATCH' && path === `${podPath}/status` && !wasMarked;
      if (isFirstPatch) setReadyCondition(rig, podPath, 'False');
      wasMarked ||= isFirstPatch;
      return undefined;
    });
    // An ephemeral container changes the status, but none of its conditions.
    const pod = rig.pod('web');
    const ephemeralContainers = [{ name: 'debugger', image: 'nginx:1.14.2', command: ['true'] }];
    rig.server.put(podPath, { ...pod, spec: { ...pod?.spec, ephemeralContainers } });
    rig.runUntil(() => wasMarked);
    expect(rig.isReady('web')).toBe(false);
    rig.run(onePeriodMs);
    expect(rig.isReady('web')).toBe(true);
  });
});

test('podIPs does not keep an address from a status patch whose response was lost', () => {
  const rig = startReadyPod();
  let isResponseLost = true;
  const serve = rig.server.intercept;
  rig.server.intercept = (request) => {
    const response = serve?.(request);
    const isLost = isResponseLost && request.path === `${podPath}/status`;
    return isLost ? { status: 504, body: { reason: 'Timeout' } } : response;
  };
  const replaceSandbox = (): void => {
    for (const { pause } of rig.runtime.sandboxes.values()) pause?.kill('SIGKILL');
  };
  replaceSandbox();
  rig.runUntil(() => rig.pod('web')?.status?.podIP === '10.244.1.3');
  isResponseLost = false;
  replaceSandbox();
  rig.runUntil(() => rig.pod('web')?.status?.podIP === '10.244.1.4');
  expect(rig.pod('web')?.status?.podIPs).toEqual([{ ip: '10.244.1.4' }]);
});

describe('a mirror Pod that could not be deleted with its static Pod', () => {
  const manifestPath = '/etc/kubernetes/manifests/web.yaml';
  const manifest = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'static' },
    spec: { containers: [{ name: 'c', image: 'nginx:1.14.2' }] },
  });

  /** Returns a node whose static Pod is gone. The server has so far refused to delete the mirror Pod. */
  function orphanMirrorPod(): KubeletRig {
    const rig = new KubeletRig();
    rig.run(2_000);
    rig.machine.files.write(manifestPath, manifest);
    rig.runUntil(() => rig.isReady('static-m1'));
    let isRefusing = true;
    intercept(rig, ({ method }) =>
      method === 'DELETE' && isRefusing ? { status: 503, body: {} } : undefined,
    );
    rig.machine.files.remove(manifestPath);
    rig.runUntil(() => rig.runtime.containers.size === 0);
    rig.run(500);
    isRefusing = false;
    expect(rig.pod('static-m1')).toBeDefined();
    return rig;
  }

  test('is deleted at the next attempt', () => {
    const rig = orphanMirrorPod();
    rig.run(onePeriodMs);
    expect(rig.pod('static-m1')).toBeUndefined();
  });

  test('shows the status of the static Pod as soon as that is back', () => {
    const rig = orphanMirrorPod();
    const uid = rig.pod('static-m1')?.metadata.uid;
    rig.machine.files.write(manifestPath, manifest);
    // Too short for the next attempt to delete it.
    rig.run(4_000);
    expect(rig.pod('static-m1')).toMatchObject({
      metadata: { uid },
      status: { podIP: '10.244.1.3' },
    });
  });
});

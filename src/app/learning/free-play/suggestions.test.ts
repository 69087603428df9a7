import { describe, expect, it } from 'vitest';
import { justOpened, midRollout, nodeLost } from '../../../scene/fixtures/sample-states.ts';
import { applyUpdate, emptyModel } from '../../../scene/model.ts';
import { hueOf } from '../../../scene/text.ts';
import type { ViewUpdate, Tick } from '../../../worker/protocol.ts';
import { messages as page } from '../../locales/en/page.ts';
import { splitAtLabels, splitIntoWords } from '../lesson/actions/command-labels.ts';
import { suggestionFor } from './suggestions.ts';
import { messages as en } from '../../locales/en/lesson.ts';
import { messages as zh } from '../../locales/zh/lesson.ts';

const all = { ...page, ...en };
const modelOf = (update: ViewUpdate) => applyUpdate(emptyModel(), update);

describe('suggestions', () => {
  it('start with the manifest, then move on to what has not been tried', () => {
    expect(suggestionFor(modelOf(justOpened()), all)?.command).toBe(
      'kubectl apply -f nginx-deployment.yaml',
    );
    const model = modelOf(midRollout());
    // Pods are starting, so the user should watch first.
    expect(suggestionFor(model, all)).toBeUndefined();
    model.now += 60_000;
    expect(suggestionFor(model, all)?.command).toMatch(/^kubectl delete pod nginx-/);
    const typed = (what: string): Tick => ({ at: 1, kind: 'input', what });
    model.ticks = [typed('kubectl delete pod x')];
    // A Service already selects them.
    expect(suggestionFor(model, all)?.command).toMatch(/^kubectl label /);
    model.services.clear();
    expect(suggestionFor(model, all)?.command).toMatch(/^kubectl expose /);
    model.ticks.push(typed('kubectl expose deployment x'));
    expect(suggestionFor(model, all)?.command).toMatch(/^kubectl label pod nginx-.* app=other/);
    model.ticks.push(typed('kubectl label pod x app=other --overwrite'));
    expect(suggestionFor(model, all)?.fault).toMatchObject({ do: 'kill-pause' });
    const broke = (what: string): Tick => ({ at: 1, kind: 'fault', what });
    model.ticks.push(broke('kill the pause container of x'));
    expect(suggestionFor(model, all)?.fault).toMatchObject({ do: 'power-off' });
    model.ticks.push(broke('power off worker-1'));
    expect(suggestionFor(model, all)?.text).toBe(all.tryRewind);
    expect(suggestionFor(model, all, true)?.command).toMatch(/^kubectl scale /);
  });

  it('do not call a cluster empty that runs something in another namespace', () => {
    const model = modelOf(justOpened());
    const textWith = (namespace: string) => {
      model.pods.set('extra', { ...[...model.pods.values()][0]!, uid: 'extra', namespace });
      return suggestionFor(model, all)?.text;
    };
    expect(textWith('ingress-nginx')).toBe(all.tryApply);
    expect(textWith('shop')).toBe(all.tryFree);
  });

  it('lead from bare machines to a cluster', () => {
    const model = modelOf(justOpened());
    const all3 = [...model.machines.values()];
    const join = (...names: string[]) => {
      for (const { nodeStatus: _, ...machine } of all3) {
        const isNode = names.includes(machine.name);
        model.machines.set(machine.name, {
          ...machine,
          ...(isNode ? { nodeStatus: 'Ready' } : {}),
        });
      }
    };
    join();
    const [bare] = model.machines.values();
    const empty = {
      ...emptyModel(),
      machines: new Map([['m', { ...bare!, role: 'worker' as const, name: 'm', components: [] }]]),
    };
    expect(suggestionFor(empty, all)?.command).toBe('ssh m');
    const next = (): string => {
      const command = suggestionFor(model, all)?.command ?? '';
      model.ticks.push({ at: 1, kind: 'input', what: command });
      return command;
    };
    expect(next()).toBe('ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16');
    join('control-plane');
    expect(next()).toBe('');
    const [owner] = modelOf(midRollout()).owners.values();
    model.owners.set('p', {
      ...owner!,
      kind: 'DaemonSet',
      namespace: 'kube-system',
      name: 'kube-proxy',
    });
    expect(next()).toMatch(/admin\.conf ~\/\.kube\/config$/);
    expect(next()).toMatch(/kube-flannel\.yml$/);
    expect(next()).toMatch(/^ssh worker-1 .*--print-join-command\)$/);
    join('control-plane', 'worker-1', 'worker-2');
    expect(next()).toBe('kubectl apply -f nginx-deployment.yaml');
  });

  it('remove the taint if the only node is the control plane', () => {
    const model = modelOf(midRollout());
    model.now += 60_000;
    const taints = ['node-role.kubernetes.io/control-plane:NoSchedule'];
    for (const [name, machine] of model.machines) model.machines.set(name, { ...machine, taints });
    expect(suggestionFor(model, all)?.command).toMatch(
      /^kubectl taint nodes --all .*control-plane-$/,
    );
  });

  it('explain the wait while a machine is off', () => {
    const model = modelOf(nodeLost());
    const before = ['delete pod', 'expose ', 'label pod', 'the pause container of', 'power off'];
    model.ticks = before.map((what): Tick => ({ at: 1, kind: 'input', what }));
    expect([all.tryNotice(50), all.tryEvict, all.tryPowerOn]).toContain(
      suggestionFor(model, all)?.text,
    );
    // The node was just marked NotReady: the counts are not updated and no Pod has moved.
    for (const [name, each] of model.machines) {
      if (!each.isOn) model.machines.set(name, { ...each, nodeStatus: 'NotReady' });
    }
    for (const [uid, each] of model.owners) model.owners.set(uid, { ...each, ready: each.wanted });
    expect(suggestionFor(model, all)?.text).toBe(all.tryEvict);
  });
});

describe('messages', () => {
  it('have the same keys in both languages', () => {
    expect(Object.keys(zh)).toEqual(Object.keys(en));
  });
});

describe('labels in a command', () => {
  it('splitting keeps words whole and preserves the spaces', () => {
    const command = 'kubectl label pod web app=adrift  --overwrite';
    const words = splitIntoWords(command).map((word) => word.map(({ text }) => text).join(''));
    expect(words.join('')).toBe(command);
    expect(words).toContain('--overwrite');
    expect(words).toContain('app=adrift');
  });

  it('have the same hue as in the cluster view', () => {
    expect(splitAtLabels('kubectl label pod web app=adrift --overwrite')).toEqual([
      { text: 'kubectl label pod web ' },
      { text: 'app=adrift', hue: hueOf('app', 'adrift') },
      { text: ' --overwrite' },
    ]);
  });

  it('are not found in a command that sets images', () => {
    const command = 'kubectl set image deployment/web nginx=nginx:1.28';
    expect(splitAtLabels(command)).toEqual([{ text: command }]);
  });
});

/** Reads the faults of a figure's buttons. */
import { isHoldVerb, isValidHold } from '../../../lib/holds.ts';
import type { SceneModel } from '../../../scene/model.ts';
import { faultForms, parseFault } from '../../../worker/fault-syntax.ts';
import type { Fault } from '../../../worker/protocol.ts';
import { ButtonError } from './button-error.ts';

/**
 * Returns the fault that a line names, or undefined for a command. The world ignores a fault whose
 * target is missing, so this throws a `ButtonError` for it.
 */
export function faultIn(line: string, model: SceneModel): Fault | undefined {
  const words = line.trim().split(/\s+/);
  const form = faultForms.find((each) => each.startsWith(`${words[0]} `));
  if (form === undefined) return undefined;
  if (form.split(' ').length !== words.length) throw new ButtonError('faultForm', form);
  if (isHoldVerb(words[0]) && !isValidHold({ do: words[0], component: words[1] }))
    throw new ButtonError('faultForm', form);
  const fault = parseFault(line);
  if ('component' in fault) return fault;
  if ('machine' in fault) {
    const { machine } = fault;
    const isZone = [...model.hollowNodes.values()].some(({ zone }) => zone === machine);
    const found = model.machines.get(machine) ?? model.hollowNodes.get(machine);
    if (found === undefined && !isZone) throw new ButtonError('noMachine', machine);
    if ('unit' in fault && found?.isOn === false) throw new ButtonError('notRunning', machine);
    // The views have no other units, and only a command can report one that does not exist.
    if ('unit' in fault && !/^(kubelet|containerd)$/.test(fault.unit)) {
      const verb = fault.do.replace('-unit', '');
      throw new ButtonError('faultForm', `ssh ${machine} sudo systemctl ${verb} ${fault.unit}`);
    }
    return fault;
  }
  const named = [...model.pods.values()].filter(({ name }) => name === fault.pod);
  const pod = named.find(({ namespace }) => namespace === fault.namespace) ?? named[0];
  if (pod?.pausePid === undefined) throw new ButtonError('notRunning', `Pod ${fault.pod}`);
  if ('container' in fault) {
    const container = pod.containers.find(({ name }) => name === fault.container);
    if (container?.status !== 'Running') throw new ButtonError('notRunning', fault.container);
  }
  return { ...fault, namespace: pod.namespace, ...(pod.cluster && { cluster: pod.cluster }) };
}

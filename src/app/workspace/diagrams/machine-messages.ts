import type { MachineData } from '../../../worker/protocol.ts';
import { messages as english } from '../../locales/en/diagram-machine.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export function describeMachine(data: MachineData, _now: number, option = ''): string[] {
  const words = machineMessages.current;
  const { containers, moreContainers, daemons } = data;
  const running = [
    ...containers.map((each) =>
      [
        words.container(each),
        each.moreProcesses > 0 ? words.moreProcesses(each.moreProcesses) : '',
      ].join(' '),
    ),
    containers.length === 0 ? words.noContainers : '',
    moreContainers > 0 ? `${words.containers}: ${words.moreContainers(moreContainers)}` : '',
    `${words.host} (${data.distribution}): ${daemons.map(({ name, pid }) => `${name} (PID ${pid})`).join(', ')}`,
    words.shared(data.kernel),
  ];
  return [
    words.runsOn(data.name, words.size(data), data.hypervisor),
    ...(data.isOn ? running : [words.off]),
    words.models[option] ?? '',
  ].filter(Boolean);
}

export const machineMessages = translated(
  english,
  import.meta.glob('../../locales/*/diagram-machine.ts', { eager: true }),
);

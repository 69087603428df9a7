/** The overlay's information about a machine as text, for the tree and the inspector. */
import { memberKey } from '../../../scene/frame.ts';
import { quorumOf, quorumStatus } from '../../../scene/overlay/quorum.ts';
import { stepKey, describeStep, stepTitle } from '../../../scene/overlay/kubeadm-steps.ts';
import { swarmRoleOf } from '../../../scene/overlay/standalone-containers.ts';
import type { InventoryView, KubeadmRun, MachineView } from '../../../worker/protocol.ts';
import type { SetupMessages } from '../../locales/en/setup.ts';

/** One fact. */
export interface SetupItem {
  /** Its key in the cluster view. */
  readonly key?: string;
  readonly text: string;
  readonly isProblem?: boolean;
  /** An explanation. */
  readonly note?: string;
  /** Verbatim text from the machine: paths, objects, messages. */
  readonly quotes?: readonly string[];
}

export interface SetupSection {
  readonly id: 'not-ready' | 'raft' | 'kubeadm' | 'inventory' | 'containers';
  readonly title: string;
  readonly items: readonly SetupItem[];
}

/** Returns a machine's sections, most urgent first. */
export function sectionsOf(
  machine: MachineView,
  all: readonly MachineView[],
  words: SetupMessages,
): SetupSection[] {
  const { name, notReady, kubeadm, inventory, raft } = machine;
  const sections: (SetupSection | undefined)[] = [
    notReady && {
      id: 'not-ready',
      title: `NotReady: ${words.notReady[notReady.cause]}`,
      items: [
        {
          text: words.notReadyReasons[notReady.cause],
          isProblem: true,
          quotes: [notReady.message],
        },
      ],
    },
    containersSection(machine, words),
    raft && raftSection(name, all, words),
    kubeadm && runSection(name, kubeadm, words),
    inventory && inventorySection(inventory, words),
  ];
  return sections.filter((section) => section !== undefined);
}

function containersSection(machine: MachineView, words: SetupMessages): SetupSection | undefined {
  const { containers = [] } = machine;
  const role = swarmRoleOf(machine);
  if (role === undefined && containers.length === 0) return undefined;
  return {
    id: 'containers',
    title: words.containers(role, containers.length)[0] ?? '',
    items: containers.map(({ name, image }) => ({ text: name, quotes: [image] })),
  };
}

function raftSection(
  name: string,
  all: readonly MachineView[],
  words: SetupMessages,
): SetupSection | undefined {
  const quorum = quorumOf(all);
  const { role, raft } = quorum?.members.find((each) => each.name === name) ?? {};
  if (quorum === undefined || role === undefined || raft === undefined) return undefined;
  const { status, variants } = quorumStatus(quorum, words);
  const chosen = quorum.members.filter((each) => each.raft?.member === raft.vote);
  return {
    id: 'raft',
    title: `etcd: ${words.roles[role]}, ${words.term(raft.term)}`,
    items: [
      { key: memberKey(name), text: variants[0] ?? '', isProblem: status !== 'good' },
      { text: words.log(raft.lastIndex, raft.commitIndex) },
      ...chosen.map((each) => ({ text: words.votedFor(each.name) })),
      ...raft.leases.map((component) => ({ text: words.holdsLease(component) })),
    ],
  };
}

const runSection = (machine: string, run: KubeadmRun, words: SetupMessages): SetupSection => ({
  id: 'kubeadm',
  title: `kubeadm ${run.command}`,
  items: run.steps.map((step) => ({
    key: stepKey(machine, step.name),
    text: `${stepTitle(run, step.name, words)}: ${words.stepStates[step.state]}`,
    isProblem: step.state === 'failed',
    note: describeStep(run, step, words),
    quotes: [...step.images, ...step.files, ...step.objects],
  })),
});

const inventorySection = (
  { system, settings, packages }: InventoryView,
  words: SetupMessages,
): SetupSection => ({
  id: 'inventory',
  title: system,
  items: [
    ...settings.map((setting) => ({
      text: words.setting(setting),
      isProblem: !setting.isFit,
      note: words.settingReasons[setting.name],
    })),
    ...packages.map(({ name, version, state, isHeld, problem }) => ({
      text: `${`${name} ${version}`.trim()}: ${words.packageStates[state]}${isHeld ? `, ${words.held}` : ''}`,
      isProblem: /stopped|restarting|no-cri/.test(state),
      note: words.packageMeanings[name],
      quotes: problem ? [problem] : [],
    })),
  ],
});

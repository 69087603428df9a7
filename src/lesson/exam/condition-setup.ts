/** Puts a task's machines under exam conditions, and exempts the judge's commands from them. */
import { defaultPath } from '../../host/index.ts';
import { homeOf } from '../../host/files/home.ts';
import { type World, worldByName } from '../../world/index.ts';
import type { Condition } from './conditions.ts';
import { ordinaryUser, ordinaryUserSetup } from './ordinary-user.ts';

/** The judge's home on the laptop. It keeps the tools and credentials that the candidate loses. */
const judgeHome = '/var/lib/judge';
const tools = ['/usr/bin/kubectl', '/usr/local/bin/k', '/usr/bin/helm', '/usr/bin/yq'];

const changesMachines = (conditions: readonly Condition[]): boolean =>
  conditions.includes('ssh') || conditions.includes('sudo');

const judgeHomeSetup = [
  `sudo mkdir -p ${judgeHome}/bin`,
  `sudo chown -R $USER ${judgeHome}`,
  `for f in .ssh .kube .config .cache; do if [ -e ~/$f ]; then cp -r ~/$f ${judgeHome}; fi; done`,
];

const baseHostSetup = [
  `for f in ${tools.join(' ')}; do if [ -e $f ]; then sudo mv $f ${judgeHome}/bin; fi; done`,
  'rm -rf ~/.kube',
  'sed -i /kubectl/d ~/.bashrc',
];

function candidateSetup(world: string, host: string): string[] {
  const servers = worldByName(world)?.machines.filter(({ role }) => role !== 'workstation') ?? [];
  const chown = `sudo chown -R ${ordinaryUser}:${ordinaryUser} "$f"`;
  return [
    ...ordinaryUserSetup(servers.map(({ name }) => name)),
    `ssh ${host} 'for f in /opt/*; do case $f in /opt/cni|/opt/containerd) ;; *) ${chown};; esac; done'`,
  ];
}

/** Returns the commands for the laptop that follow a task's own setup. */
export function conditionSetup(
  conditions: readonly Condition[],
  world: string,
  host: string | undefined,
): string[] {
  if (host === undefined || !changesMachines(conditions)) return [];
  return [
    ...judgeHomeSetup,
    ...(conditions.includes('sudo') ? candidateSetup(world, host) : []),
    ...(conditions.includes('ssh') ? baseHostSetup : []),
  ];
}

/** Returns a goal's command with what the laptop had before the conditions: its tools, and ssh as root. */
export const judgeScript = (command: string, conditions: readonly Condition[]): string =>
  changesMachines(conditions)
    ? `export HOME=${judgeHome} PATH=${judgeHome}/bin:${defaultPath}\n${command}`
    : command;

/** Returns the conditions that a world lacks now. The editor is the page's, so `vim` is never among them. */
export function missingConditions(conditions: readonly Condition[], world: World): Condition[] {
  const laptop = [...world.machines.values()].find(
    ({ description }) => description.role === 'workstation',
  );
  const home = homeOf('workstation');
  const holds: Record<Condition, boolean> = {
    vim: true,
    ssh: [...tools, `${home}/.kube/config`].every((path) => !laptop?.files.stat(path)),
    sudo: laptop?.files.read(`${home}/.ssh/config`)?.includes(`User ${ordinaryUser}`) === true,
  };
  return conditions.filter((each) => !holds[each]);
}

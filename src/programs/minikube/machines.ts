/** The machines that minikube can run. */
import { nodeIp, profileName } from './constants.ts';

export interface MinikubeNode {
  /** Its name in the profile, such as `m02`. That of the control plane is empty. */
  readonly id: string;
  /** The name of the machine and of its Node. */
  readonly name: string;
  readonly ip: string;
}

export const primaryNode: MinikubeNode = { id: '', name: profileName, ip: nodeIp };

/** The workers, which exist only once minikube has created them. */
export const possibleWorkers: readonly MinikubeNode[] = [2, 3, 4].map((number) => ({
  id: `m0${number}`,
  name: `${profileName}-m0${number}`,
  ip: `192.168.49.${number + 1}`,
}));

export const maxNodes = possibleWorkers.length + 1;

/** Returns minikube's node with an address or a machine name, if there is one. */
export const minikubeNodeAt = (address: string): MinikubeNode | undefined =>
  [primaryNode, ...possibleWorkers].find(({ ip, name }) => ip === address || name === address);

/** Returns the command that opens a shell on one of minikube's machines, or undefined for another machine. */
export const minikubeSshCommand = (machine: string): string | undefined =>
  minikubeNodeAt(machine) && `minikube ssh${machine === profileName ? '' : ` -n ${machine}`}`;

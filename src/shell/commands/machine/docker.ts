/**
 * Docker's effects on a node: dockerd enables IP forwarding and filtering of bridged packets. The
 * client only reports that Docker's containers are not simulated.
 */
import type { Program } from '../../../host/index.ts';
import { loadModule, setParameter, startParameters } from '../../../host/kernel-facts/index.ts';

const dockerd: Program = {
  name: 'dockerd',
  start({ machine: { files } }) {
    startParameters(files);
    setParameter(files, 'net.ipv4.ip_forward', '1');
    loadModule(files, 'overlay');
    loadModule(files, 'br_netfilter');
    return {};
  },
};

/** Creates its socket, so that the machine has two CRI runtimes, but serves no requests. */
const criDockerd: Program = {
  name: 'cri-dockerd',
  start({ files }) {
    files.write('/run/cri-dockerd.sock', '');
    return { ended: () => files.remove('/run/cri-dockerd.sock') };
  },
};

const docker: Program = {
  name: 'docker',
  *main(process) {
    const [verb] = process.args.slice(1);
    if (verb === '--version' || verb === '-v') {
      process.print('Docker version 28.2.2, build e6534b4\n');
      return 0;
    }
    const isHelp = verb === undefined || verb === '--help';
    if (isHelp) {
      process.print(
        'Usage:  docker [OPTIONS] COMMAND\n\nA self-sufficient runtime for containers\n\n',
      );
    }
    process.printError(
      "kubarium: Docker's containers are not simulated. The kubelet uses containerd; list its containers with crictl ps.\n",
    );
    return isHelp ? 0 : 1;
  },
};

/** These programs exist on a machine only after a package installs them. */
export const dockerPrograms: readonly Program[] = [dockerd, criDockerd, docker];

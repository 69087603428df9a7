/**
 * Advice for programs that courses use and that are not simulated. Like Ubuntu's command-not-found,
 * the shell prints it below the error.
 *
 * Simplified (Other commands): There is no Helm, and Docker runs no containers. For these and some
 * other missing programs, the shell suggests what to use instead.
 */
import type { Process } from '../host/index.ts';
import { isUnsimulated, unsimulatedMessage } from '../host/unsimulated.ts';

function advice(): Readonly<Record<string, string>> {
  const cluster = 'There is a whole cluster here already: kubectl get nodes.';
  const containers =
    'There is no Docker here: containers run in containerd on the nodes. To see them: ssh worker-1 crictl ps. To run an image: kubectl run NAME --image=IMAGE.';
  const ubuntu = 'Machines with Rocky Linux have it: they are in the world bare-rocky.';
  const passwords = 'Nobody has a password here: log in with a key, or by su as root.';
  const editor = 'Here are vi and nano.';

  return {
    docker: containers,
    'docker-compose': containers,
    podman: containers,
    nerdctl: containers,
    buildah: containers,
    ctr: 'Use crictl on a node instead: ssh worker-1 crictl ps.',
    helm: 'Helm and its charts are not simulated. Apply manifests instead: kubectl apply -f FILE or URL, or kubectl apply -k FOLDER.',
    minikube: cluster,
    kind: cluster,
    k3d: cluster,
    k3s: cluster,
    microk8s: cluster,
    eksctl: `Clouds are not simulated. ${cluster}`,
    gcloud: `Clouds are not simulated. ${cluster}`,
    aws: `Clouds are not simulated. ${cluster}`,
    az: `Clouds are not simulated. ${cluster}`,
    terraform: `Clouds are not simulated. ${cluster}`,
    k9s: 'The page itself shows what k9s shows. In the console: kubectl get pods -A --watch.',
    lens: 'The page itself shows the cluster.',
    kubectx: 'Use kubectl config get-contexts and kubectl config use-context NAME.',
    kubens: 'Use kubectl config set-context --current --namespace=NAME.',
    stern: 'Use kubectl logs -f -l LABEL=VALUE --prefix.',
    kustomize: 'kubectl has it built in: kubectl kustomize FOLDER, kubectl apply -k FOLDER.',
    oc: 'OpenShift is not simulated; kubectl knows all that Kubernetes has.',
    istioctl: 'Istio is not simulated.',
    linkerd: 'Linkerd is not simulated.',
    argocd: 'Argo CD is not simulated. Apply manifests with kubectl apply -f FILE.',
    flux: 'Flux is not simulated. Apply manifests with kubectl apply -f FILE.',
    git: 'There is no git here. Single files come by curl -O URL where Kubarium has them; others can be dropped on the page, or typed in its editor.',
    yq: 'Use kubectl get … -o json | jq, or kubectl get … -o jsonpath=….',
    'ssh-keygen': 'The laptop has a key already, which all machines know: ssh worker-1.',
    python: 'No Python runs here. For JSON there is jq.',
    python3: 'No Python runs here. For JSON there is jq.',
    node: 'No JavaScript runs here. For JSON there is jq.',
    npm: 'No JavaScript runs here.',
    go: 'No Go runs here.',
    java: 'No Java runs here.',
    make: 'There is no make here; scripts run with bash FILE.',
    adduser: 'Use useradd -m NAME, and usermod -aG GROUP NAME.',
    passwd: passwords,
    chpasswd: passwords,
    visudo: 'Write a file into /etc/sudoers.d instead.',
    crontab: 'There is no cron here. To keep swap off, take its line out of /etc/fstab.',
    chronyc: 'All clocks here are right: timedatectl.',
    lscpu: 'Use nproc, or cat /proc/cpuinfo.',
    lsblk: 'Use df -h, and swapon --show.',
    tree: 'Use find, or ls -R.',
    emacs: editor,
    code: editor,
    yum: ubuntu,
    dnf: ubuntu,
    setenforce: ubuntu,
    'firewall-cmd': ubuntu,
    brew: 'Nothing can be installed on the laptop; what courses need is here.',
    snap: 'Nothing can be installed by snap; what courses need is here.',
  };
}

/**
 * Returns an alternative to a missing program, or a note that it is not simulated, if there is one.
 */
export function adviceForMissing({ container, files }: Process, name: string): string | undefined {
  if (/^(caller|coproc|enable|fc|suspend|times)$/.test(name)) return unsimulatedMessage(name);
  const isContainer = container !== undefined;
  const all = advice();
  if (!isContainer && Object.hasOwn(all, name)) return all[name];
  return isUnsimulated(files, name, isContainer) ? unsimulatedMessage(name) : undefined;
}

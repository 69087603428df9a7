/**
 * The services on the machine of Karmada's control plane. Its kube-controller-manager runs none of
 * the workload controllers, so a Deployment there makes no Pods.
 */
import type { Program } from '../../host/index.ts';
import type { Unit } from '../../host/systemd/index.ts';
import { kubeControllerManager } from '../../k8s/controllers/kube-controller-manager.ts';
import { karmadaInstaller } from '../../programs/karmada/index.ts';
import type { FinishedCluster } from '../../programs/kubeadm/phases/finished.ts';
import type { WorldDefinition } from '../definition.ts';
import { karmadaKubeconfig, memberKubeconfigs } from './files.ts';

const controllers =
  'namespace,garbagecollector,serviceaccount-token,ttl-after-finished,clusterrole-aggregation';

const service = (name: string, description: string, program: Program, flags: string[]): Unit => ({
  name,
  description,
  program,
  args: [`/usr/local/bin/${program.name}`, ...flags],
  restart: 'always',
  restartSec: 1,
  isEnabled: true,
});

export function karmadaUnits(
  servers: { readonly etcd: Program; readonly apiserver: Program },
  { cluster, first }: FinishedCluster,
): Unit[] {
  const pki = cluster.certificatesDir;
  return [
    service('etcd', 'etcd key-value store', servers.etcd, ['--data-dir=/var/lib/etcd']),
    service('karmada-apiserver', 'Karmada API server', servers.apiserver, [
      `--advertise-address=${first.advertiseAddress}`,
      '--allow-privileged=true',
      '--authorization-mode=Node,RBAC',
      `--client-ca-file=${pki}/ca.crt`,
      '--disable-admission-plugins=StorageObjectInUseProtection,ServiceAccount',
      '--etcd-servers=http://127.0.0.1:2379',
      `--secure-port=${first.bindPort}`,
      '--service-account-issuer=https://kubernetes.default.svc.cluster.local',
      `--service-account-key-file=${pki}/sa.pub`,
      `--service-account-signing-key-file=${pki}/sa.key`,
      `--service-cluster-ip-range=${cluster.networking.serviceSubnet}`,
      `--tls-cert-file=${pki}/apiserver.crt`,
      `--tls-private-key-file=${pki}/apiserver.key`,
    ]),
    service('kube-controller-manager', 'Kubernetes controllers', kubeControllerManager, [
      `--controllers=${controllers}`,
      `--kubeconfig=${karmadaKubeconfig}`,
      '--leader-elect=false',
      `--root-ca-file=${pki}/ca.crt`,
      `--service-account-private-key-file=${pki}/sa.key`,
    ]),
  ];
}

/** Returns the unit that creates Karmada's kinds and joins the members, at the first boot. */
export function installerUnit(world: WorldDefinition): Unit {
  const members = memberKubeconfigs(world).map((pair) => pair.join('='));
  const args = [karmadaKubeconfig, ...members];
  return { ...service('karmada-install', 'Karmada setup', karmadaInstaller, args), restart: 'no' };
}

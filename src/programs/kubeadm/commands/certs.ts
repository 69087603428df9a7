/**
 * `kubeadm certs`, which shows expiry dates and renews certificates, and `kubeadm kubeconfig user`,
 * which creates a kubeconfig for a user. Follows cmd/kubeadm/app/cmd/certs.go.
 */
import { shortHumanDuration } from '../../../api/duration.ts';
import { validityOf, writeKubeconfig } from '../../../k8s/client/index.ts';
import { formatTime, parseTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { formatDate } from '../../../shell/commands/date-format.ts';
import { type ClusterConfiguration, serverUrlOf } from '../configuration.ts';
import { kubeconfigText } from '../phases/kubeconfigs.ts';
import { loadAdminKubeconfig, type KubeadmCall, KubeadmError } from './call.ts';
import { withClusterDefaults, readConfigurationFile } from './configuration-file.ts';
import { issueKeyAndValidity } from './init-context.ts';
import { warnOfPorts } from './init-files.ts';
import { initContextOf } from './init.ts';
import { printObjects, formatTable, wantsObjects } from './output.ts';
import { certificateIn, isExternalCa, renew, renewables } from './renewal.ts';
import { fetchClusterConfiguration, printReadingConfig } from './stored-configuration.ts';

/**
 * Returns the cluster's configuration, or the defaults if expired certificates prevent reading it.
 */
function* configuration(call: KubeadmCall, tag: string): Coroutine<ClusterConfiguration> {
  const file = readConfigurationFile(call);
  const isVerbose = file === undefined && !wantsObjects(call);
  let cluster = withClusterDefaults(call, file?.cluster);
  if (isVerbose) printReadingConfig(call, tag);
  try {
    if (file === undefined)
      cluster = yield* fetchClusterConfiguration(call, loadAdminKubeconfig(call));
  } catch (problem) {
    if (!(problem instanceof KubeadmError)) throw problem;
    if (isVerbose)
      call.println(
        `[${tag}] Error reading configuration from the Cluster. Falling back to default configuration`,
      );
  }
  if (isVerbose) call.println('');
  return { ...cluster, certificatesDir: call.stringFlag('cert-dir') ?? cluster.certificatesDir };
}

/** `kubeadm certs check-expiration`. */
export function* checkExpiration(call: KubeadmCall): Coroutine {
  const all = renewables(yield* configuration(call, 'check-expiration'));
  const { site } = call.process;
  const expiryOf = (name: string, path: string, authorityPath: string, caName?: string) => {
    const certificate = certificateIn(call, path);
    const end = certificate && validityOf(certificate, site).notAfter;
    return {
      name,
      expirationDate: end === undefined ? null : formatTime(end),
      residualTime: Math.trunc(((end ?? site.clock) - site.clock) / 1000),
      externallyManaged: isExternalCa(call, authorityPath),
      caName,
      missing: end === undefined,
    };
  };
  const certificates = all.map((one) =>
    expiryOf(one.name, one.path, one.authorityPath, one.authority),
  );
  const certificateAuthorities = [
    ...new Map(all.map((one) => [one.authority, one.authorityPath])),
  ].map(([name, path]) => expiryOf(name, path, path));
  if (wantsObjects(call))
    return printObjects(call, 'CertificateExpirationInfo', [
      { certificates, certificateAuthorities },
    ]);
  const row = (one: ReturnType<typeof expiryOf>) => {
    const cells = [
      formatDate(parseTime(one.expirationDate ?? '') ?? 0, '%b %d, %Y %H:%M UTC'),
      shortHumanDuration(one.residualTime * 1000),
      one.caName ?? [],
      (one.externallyManaged ? 'yes' : 'no').padEnd(8),
    ].flat();
    return one.missing
      ? `!MISSING! ${one.name}${'\t'.repeat(cells.length)}`
      : [one.name, ...cells].join('\t');
  };
  call.println(
    formatTable([
      'CERTIFICATE\tEXPIRES\tRESIDUAL TIME\tCERTIFICATE AUTHORITY\tEXTERNALLY MANAGED',
      ...certificates.map(row),
    ]),
  );
  call.println('');
  call.println(
    formatTable([
      'CERTIFICATE AUTHORITY\tEXPIRES\tRESIDUAL TIME\tEXTERNALLY MANAGED',
      ...certificateAuthorities.map(row),
    ]),
  );
}

/** `kubeadm certs renew`. */
export function* renewCertificates(call: KubeadmCall): Coroutine {
  const [, , name] = call.words.args;
  const cluster = yield* configuration(call, 'renew');
  for (const one of renewables(cluster)) {
    if (name !== 'all' && name !== one.name) continue;
    const lines = {
      renewed: `${one.purpose} renewed`,
      missing: `MISSING! ${one.purpose}`,
      external: `Detected external ${one.authority}, ${one.purpose} can't be renewed`,
    };
    call.println(lines[renew({ call, cluster }, one)]);
  }
  if (name === 'all') {
    call.println(
      '\nDone renewing certificates. You must restart the kube-apiserver, ' +
        'kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.',
    );
  }
}

/** `kubeadm kubeconfig user`. */
export function printUserKubeconfig(call: KubeadmCall): void {
  const commonName = call.stringFlag('client-name');
  if (commonName === undefined) throw new KubeadmError('required flag(s) "client-name" not set');
  const { cluster: configured, machine } = initContextOf(call);
  const cluster = {
    ...configured,
    certificateValidityPeriod:
      call.stringFlag('validity-period') ?? configured.certificateValidityPeriod,
  };
  const ca = `${cluster.certificatesDir}/ca.crt`;
  const token = call.stringFlag('token');
  warnOfPorts({ call, cluster, machine });
  if (token !== undefined) {
    const server = serverUrlOf(cluster, machine);
    return call.println(
      writeKubeconfig({
        release: call.release,
        clusterName: cluster.clusterName,
        server,
        authority: call.open(ca),
        userName: commonName,
        token,
      }),
    );
  }
  const user = {
    subject: () => ({ commonName, organizations: call.listFlag('org') }),
    isLocal: false,
  };
  const issued = issueKeyAndValidity({ call, cluster }, ca);
  call.println(kubeconfigText(cluster, machine, user, { authority: call.read(ca) ?? '', issued }));
}

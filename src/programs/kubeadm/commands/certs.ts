/**
 * `kubeadm certs`: how long everybody may still come in, and new certificates for another year; and
 * `kubeadm kubeconfig user`, which makes one for a person. Follows cmd/kubeadm/app/cmd/certs.go.
 */
import { shortHumanDuration } from '../../../api/duration.ts';
import { validityOf, writeKubeconfig } from '../../../k8s/client/index.ts';
import { formatTime, parseTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { formatDate } from '../../../shell/commands/date-format.ts';
import { type ClusterConfiguration, serverUrlOf } from '../configuration.ts';
import { kubeconfigText } from '../phases/kubeconfigs.ts';
import { adminOf, type Call, Refusal } from './call.ts';
import { clusterFrom, readConfigurationFile } from './configuration-file.ts';
import { sealBy } from './init-context.ts';
import { warnOfPorts } from './init-files.ts';
import { initContextOf } from './init.ts';
import { printObjects, table, wantsObjects } from './output.ts';
import { certificateIn, isExternal, renew, renewables } from './renewal.ts';
import { clusterInApi, sayReading } from './stored-configuration.ts';

/** Whose certificates have expired cannot ask the cluster, and gets the defaults. */
function* configuration(call: Call, tag: string): Coroutine<ClusterConfiguration> {
  const file = readConfigurationFile(call);
  const isTold = file === undefined && !wantsObjects(call);
  let cluster = clusterFrom(file?.cluster);
  if (isTold) sayReading(call, tag);
  try {
    if (file === undefined) cluster = yield* clusterInApi(call, adminOf(call));
  } catch (problem) {
    if (!(problem instanceof Refusal)) throw problem;
    if (isTold)
      call.say(
        `[${tag}] Error reading configuration from the Cluster. Falling back to default configuration`,
      );
  }
  if (isTold) call.say('');
  return { ...cluster, certificatesDir: call.text('cert-dir') ?? cluster.certificatesDir };
}

/** `kubeadm certs check-expiration`. */
export function* checkExpiration(call: Call): Coroutine {
  const all = renewables(yield* configuration(call, 'check-expiration'));
  const { site } = call.process;
  const look = (name: string, path: string, authorityPath: string, caName?: string) => {
    const certificate = certificateIn(call, path);
    const end = certificate && validityOf(certificate, site).notAfter;
    return {
      name,
      expirationDate: end === undefined ? null : formatTime(end),
      residualTime: Math.trunc(((end ?? site.clock) - site.clock) / 1000),
      externallyManaged: isExternal(call, authorityPath),
      caName,
      missing: end === undefined,
    };
  };
  const certificates = all.map((one) => look(one.name, one.path, one.authorityPath, one.authority));
  const certificateAuthorities = [
    ...new Map(all.map((one) => [one.authority, one.authorityPath])),
  ].map(([name, path]) => look(name, path, path));
  if (wantsObjects(call))
    return printObjects(call, 'CertificateExpirationInfo', [
      { certificates, certificateAuthorities },
    ]);
  const row = (one: ReturnType<typeof look>) => {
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
  call.say(
    table([
      'CERTIFICATE\tEXPIRES\tRESIDUAL TIME\tCERTIFICATE AUTHORITY\tEXTERNALLY MANAGED',
      ...certificates.map(row),
    ]),
  );
  call.say('');
  call.say(
    table([
      'CERTIFICATE AUTHORITY\tEXPIRES\tRESIDUAL TIME\tEXTERNALLY MANAGED',
      ...certificateAuthorities.map(row),
    ]),
  );
}

/** `kubeadm certs renew`. */
export function* renewCertificates(call: Call): Coroutine {
  const [, , name] = call.words.args;
  const cluster = yield* configuration(call, 'renew');
  for (const one of renewables(cluster)) {
    if (name !== 'all' && name !== one.name) continue;
    const lines = {
      renewed: `${one.purpose} renewed`,
      missing: `MISSING! ${one.purpose}`,
      external: `Detected external ${one.authority}, ${one.purpose} can't be renewed`,
    };
    call.say(lines[renew({ call, cluster }, one)]);
  }
  if (name === 'all') {
    call.say(
      '\nDone renewing certificates. You must restart the kube-apiserver, ' +
        'kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.',
    );
  }
}

/** `kubeadm kubeconfig user`. */
export function printUserKubeconfig(call: Call): void {
  const commonName = call.text('client-name');
  if (commonName === undefined) throw new Refusal('required flag(s) "client-name" not set');
  const { cluster: said, machine } = initContextOf(call);
  const cluster = {
    ...said,
    certificateValidityPeriod: call.text('validity-period') ?? said.certificateValidityPeriod,
  };
  const ca = `${cluster.certificatesDir}/ca.crt`;
  const token = call.text('token');
  warnOfPorts({ call, cluster, machine });
  if (token !== undefined) {
    const server = serverUrlOf(cluster, machine);
    return call.say(
      writeKubeconfig({
        clusterName: cluster.clusterName,
        server,
        authority: call.open(ca),
        userName: commonName,
        token,
      }),
    );
  }
  const user = { subject: () => ({ commonName, organizations: call.list('org') }), isLocal: false };
  const seal = sealBy({ call, cluster }, ca);
  call.say(kubeconfigText(cluster, machine, user, { authority: call.read(ca) ?? '', seal }));
}

/**
 * Wrong answers that were corrected up to 1.0.0. Older sessions did not record what their commands
 * printed, so their inputs are searched for signs of each one. The list is closed: today's sessions
 * record their outputs, and `lib/corrections.ts` has the corrections that would change their objects.
 */
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import { inputsOf, type TimelineEntry } from '../timeline-entry.ts';
import type { CorrectedTopic, SessionDifference } from '../../lib/session-difference.ts';
import { nameOf } from './recorded-object.ts';

interface Guess {
  readonly topic: CorrectedTopic;
  /** The first revision with the right answer. */
  readonly since: 1 | 2 | 3 | 4 | 5;
  /** A session may have met the wrong answer if its commands and files match all of these. */
  readonly signs: readonly RegExp[];
  /** If set, the guess counts only for Pods that are not ready now, and whose spec matches. */
  readonly pod?: RegExp;
}

const servers = /httpd|mysql|mariadb|postgres|redis|wordpress|cassandra|memcached|curlimages/;

const guesses = (): readonly Guess[] => [
  { topic: 'iptables', since: 1, signs: [/\b(?:iptables|conntrack)\b/, /netshoot|NET_ADMIN/] },
  {
    topic: 'ingress',
    since: 1,
    signs: [
      /nginx\.ingress\.kubernetes\.io/,
      /auth-|source-range|-redirect|canary|affinity|body-size|app-root|cors|backend-protocol|snippet|limit-r/,
    ],
  },
  {
    topic: 'listen',
    since: 1,
    signs: [/(?:bind|listen|httpd)[^\n|;]{0,30}(?:127\.0\.0\.1|localhost)/],
  },
  {
    topic: 'mirrors',
    since: 1,
    signs: [/containerd/, /hosts\.toml|registry\.mirrors|HTTPS?_PROXY/],
  },
  { topic: 'keys', since: 1, signs: [/--client-certificate|secret tls|-CAkey/] },
  { topic: 'network', since: 1, signs: [/host-gw|--iface|mode: "?ipvs|\/opt\/cni\/bin\/\w/] },
  { topic: 'containers', since: 1, signs: [servers], pod: servers },
  {
    topic: 'kubelet',
    since: 1,
    signs: [/Reserved|serverTLSBootstrap|--node-ip|--node-labels|eviction-?[hHsS]|kubelet-client/],
  },
  {
    topic: 'node-access',
    since: 1,
    signs: [/(?:KUBECONFIG|kubeconfig)[= ]\S*kubelet\.conf|--as[= ]system:node:/],
  },
  {
    topic: 'cpu',
    since: 2,
    signs: [/\bdo\s+(?::|true)[;\s]+done|\byes *>|kill[^\n]*stress/, /autoscal|\btop (?:po|no)/],
  },
  {
    topic: 'cpu-and-swap',
    since: 5,
    signs: [/cpuManagerPolicy|cpu-manager-policy|reservedSystemCPUs|reserved-cpus|LimitedSwap/],
  },
  {
    topic: 'resize-limits',
    since: 5,
    signs: [/subresource[= ]resize/, /LimitRange|-constraints\.yaml/],
  },
  { topic: 'tail', since: 3, signs: [/\btail[\s"',-]+[fF][\s"',-]+\/dev\/null/] },
  {
    topic: 'crictl',
    since: 4,
    signs: [/\bcrictl\b[^\n;]* logs\b(?![^\n;]*(?:2>&1|&>|\|&))[^\n;]*[|>]/],
  },
  {
    topic: 'date',
    since: 4,
    signs: [
      /\bdate\b[^\n|;]* (?:-u?d|--date)/,
      /-enddate|-startdate|-dates|GMT|\b[A-Z][a-z]{2} +\d/,
    ],
  },
  { topic: 'top', since: 4, signs: [/\btop po(?=[^\n|;]*--containers)[^\n|;]*--sort-by/] },
  {
    topic: 'certificate-dates',
    since: 4,
    signs: [/\bx509\b[^\n|;]*-(?:enddate|startdate|dates|text)/, /\/etc\/kubernetes\/pki/],
  },
  {
    topic: 'echo',
    since: 5,
    signs: [
      /(?:\bsh["', ]+-c|\bRUN)[^\n]*\becho (?:-n?e|["'][^"'\n|]*\\)/,
      /nginx|debian|ubuntu|httpd|redis/,
    ],
  },
  {
    topic: 'certificate-fields',
    since: 5,
    signs: [
      /\bopenssl\b/,
      /distinguished_name|[kK]eyUsage|basicConstraints|-x509[^\n]*\/(?:C|O|OU)=[^]*-CA\b/,
    ],
  },
  {
    topic: 'rule-cost',
    since: 5,
    signs: [/x-kubernetes-validations/, /\.(?:all|exists|exists_one|filter|map)\(/],
  },
  { topic: 'subnet', since: 5, signs: [/IPAddressPool/, /\b192\.168\.(?!56\.|49\.|0\.0\/16)\d/] },
  { topic: 'modules', since: 4, signs: [/\/etc\/modules(?![\w.-])/] },
  {
    topic: 'etcd-address',
    since: 4,
    signs: [/etcd-servers|kube-apiserver\.yaml/, /localhost:2379/],
  },
  {
    topic: 'laptop-owners',
    since: 5,
    signs: [
      /\bdocker\b[^\n|;]* (?:(?:-v|--volume)[ =]["']?[.~$/](?!\S*:ro\b)|--mount[ =]\S*type=bind)/,
    ],
  },
  {
    topic: 'packages',
    since: 5,
    signs: [
      /(?:\bapk add|\bRUN\b[^\n]*\bapt(?:-get)? [^\n]*install)\b[^\n;&]* (?:nginx|tzdata|git|python3)\b/,
    ],
  },
  {
    topic: 'time-zones',
    since: 5,
    signs: [/\/etc\/localtime|\/zoneinfo\/|set-timezone [A-Z]\w{3,}\//],
  },
  { topic: 'cookies', since: 4, signs: [/"type":"visit"/, /cookie/i] },
  { topic: 'env-file', since: 5, signs: [/--from-env-file/, /\w=[^\n]*\\r/] },
  {
    topic: 'wildcard-names',
    since: 5,
    signs: [/\b(?:nip|sslip|xip)\.io|\b(?:localtest|localdev|lvh)\.me/],
  },
  {
    topic: 'calico',
    since: 5,
    signs: [/https?:\S*(?:calico|tigera)|--cni[= ]calico|\bcalico\/node:/],
  },
  {
    topic: 'text-tools',
    since: 5,
    signs: [
      /\b(?:sed|awk|jq) [^\n|;]{0,80}(?:f|file \w+) (?:-\s|\/dev\/stdin)|\bsed [^\n|]{0,200}(?:-f \S+ -f |\/g?mg?['";])/,
    ],
  },
  { topic: 'old-debian', since: 5, signs: [/\bdebian:(?:10|buster)/, /\bapt(?:-get)? /] },
  { topic: 'minikube-size', since: 5, signs: [/minikube start[^\n;|]*--(?:cpus|memory)/] },
  { topic: 'hpa-example', since: 5, signs: [/hpa-example|php-apache/, /\bwhile\b/] },
  { topic: 'daemonset-surge', since: 5, signs: [/updateStrategy[^]{0,120}maxSurge\W+[1-9]/] },
];

/** Returns the guesses since `revision` whose signs are in a history's inputs. */
export function guessesFor(inputs: readonly TimelineEntry[], revision: number): readonly Guess[] {
  const newer = guesses().filter(({ since }) => since > revision);
  if (newer.length === 0) return [];
  const typed = inputsOf(inputs)
    .map(({ input }) => JSON.stringify(input).replaceAll('\\n', '\n').replaceAll('\\"', '"'))
    .join('\n');
  return newer.filter(({ signs }) => signs.every((sign) => sign.test(typed)));
}

/** Turns guesses into differences, given the cluster's Pods at the end of the history. */
export const guessedDifferences = (
  found: readonly Guess[],
  pods: readonly Pod[],
): SessionDifference[] =>
  found.flatMap(({ topic, pod }): SessionDifference[] =>
    pod === undefined
      ? [{ what: 'corrected', topic }]
      : pods
          .filter((one) => isFailing(one) && pod.test(JSON.stringify(one.spec)))
          .map((one) => ({ what: 'corrected', topic, object: nameOf(one as ApiObject) })),
  );

/** Whether one of a Pod's containers has failed, and is not ready. */
const isFailing = ({ status }: Pod): boolean =>
  (status?.containerStatuses ?? []).some(
    ({ ready, restartCount, state }) =>
      !ready && (restartCount > 0 || (state?.terminated?.exitCode ?? 0) !== 0),
  );

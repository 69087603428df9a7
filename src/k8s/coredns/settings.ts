/** The plugins of CoreDNS 1.12 (plugin.cfg), and the options of those that are simulated. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const corednsPlugins: SettingsDeclaration = {
  program: 'CoreDNS',
  kind: 'plugin',
  source: 'Corefile',
  simulated: `text cache errors forward health hosts kubernetes loadbalance log loop prometheus ready
text reload rewrite template`,
  notSimulated: `text acl any auto autopath azure bind bufsize cancel chaos clouddns debug dns64
text dnssec dnstap erratic etcd file geoip grpc header import k8s_external local metadata minimal
text multisocket nsid on pprof root route53 secondary sign timeouts tls trace transfer tsig view whoami`,
};

/**
 * An option is named `plugin.option`. `forward.transport`, `loadbalance.policy`, `log.format` and
 * the types of `rewrite` rules stand for arguments of the plugin itself.
 */
export const corednsOptions: SettingsDeclaration = {
  program: 'CoreDNS',
  kind: 'directive',
  source: 'Corefile',
  simulated: `text cache.disable health.lameduck loadbalance.policy=round_robin
text forward.except forward.max_concurrent forward.policy=sequential forward.prefer_udp
text forward.transport=dns hosts.fallthrough hosts.no_reverse hosts.reload hosts.ttl
text kubernetes.fallthrough kubernetes.pods kubernetes.ttl log.class log.format={common}
text rewrite.name template.answer template.fallthrough template.match template.rcode template.upstream`,
  notSimulated: `text cache.denial cache.keepttl cache.prefetch cache.serve_stale cache.servfail
text cache.success errors.consolidate errors.stacktrace forward.expire forward.force_tcp
text forward.health_check forward.max_fails forward.next forward.tls forward.tls_servername
text kubernetes.endpoint kubernetes.endpoint_pod_names kubernetes.ignore kubernetes.kubeconfig
text kubernetes.labels kubernetes.namespace_labels kubernetes.namespaces kubernetes.noendpoints
text kubernetes.tls loadbalance.reload rewrite.class rewrite.cname rewrite.edns0 rewrite.rcode
text rewrite.ttl rewrite.type template.additional template.authority template.ederror`,
};

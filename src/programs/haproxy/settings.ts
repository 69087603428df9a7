/** Declares which keywords of haproxy.cfg are simulated. They are those of HAProxy 2.6. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

/** Returns a line of the declaration with a prefix before each name. */
const group = (prefix: string, names: string): string =>
  `text ${names.replaceAll(/\s*(\S+)/g, `${prefix}.$1 `).trim()}`;

/**
 * A dot joins the words of a keyword, as in `timeout.connect`, and commas join its arguments.
 * `global.` marks the keywords of that section, `server.` the options of a server, and `section.`
 * other sections.
 */
export const haproxyDirectives: SettingsDeclaration = {
  program: 'HAProxy',
  kind: 'directive',
  simulated: `text bind default_backend default-server server retries description mode=tcp
text balance=roundrobin option.redispatch= option.httpchk http-check.connect http-check.send
text http-check.expect=status,200 timeout.connect timeout.check timeout.client=4h timeout.server=4h
text server.check server.check-ssl server.verify=none server.inter server.fastinter server.downinter
text server.fall server.rise server.on-marked-down`,
  notSimulated: `text acl backlog bind-process capture clitcpka-* compression cookie declare
text disabled dispatch email-alert enabled errorfile errorfiles errorloc errorloc302 errorloc303
text error-log-format external-check filter force-persist fullconn hash-type http-after-response
text http-error http-request http-response http-reuse http-send-name-header id ignore-persist
text load-server-state-from-file log log-format log-format-sd log-tag max-keep-alive-queue maxconn
text monitor monitor-uri persist rate-limit redirect retry-on server-state-file-name server-template
text source srvtcpka-* stats stick stick-table tcp-check tcp-request tcp-response transparent
text unique-id-format unique-id-header use_backend use-fcgi-app use-server
${group('http-check', 'comment disable-on-404 send-state set-var* unset-var*')}
${group('timeout', 'client-fin http-keep-alive http-request queue server-fin tarpit tunnel')}
${group(
  'option',
  `abortonclose accept-invalid-http-request accept-invalid-http-response allbackups checkcache clitcpka
  contstats disable-h2-upgrade dontlog-normal dontlognull external-check forwardfor h1-case-adjust-*
  http-buffer-request http-ignore-probes http-keep-alive http-no-delay http-pretend-keepalive
  http-restrict-req-hdr-names http-server-close http-use-proxy-header httpclose httplog httpslog
  idle-close-on-response independent-streams ldap-check log-health-checks log-separate-errors logasap
  mysql-check nolinger originalto persist pgsql-check prefer-last-server redis-check smtpchk
  socket-stats splice-* spop-check srvtcpka ssl-hello-chk tcp-check tcp-smart-* tcpka tcplog transparent`,
)}
${group(
  'server',
  `addr agent-* allow-0rtt alpn backup ca-file check-alpn check-proto check-send-proxy check-sni
  check-via-socks4 ciphers ciphersuites cookie crl-file crt disabled enabled error-limit force-* id
  init-addr log-proto max-reuse maxconn maxqueue minconn namespace no-* non-stick npn observe on-error
  on-marked-up pool-* port proto proxy-v2-options redir resolve-* resolvers send-proxy* slowstart sni
  socks4 source ssl ssl-* stick tcp-ut tfo tls-tickets track verifyhost weight ws`,
)}
${group(
  'global',
  `51degrees-* busy-polling ca-base chroot cluster-secret cpu-map crt-base daemon default-path
  description deviceatlas-* expose-experimental-directives external-check fd-hard-limit gid grace group
  h1-* h2-* hard-stop-after httpclient.* insecure-* issuers-chain-path localpeer log log-send-hostname
  log-tag lua-* master-worker max-spread-checks maxcompcpuusage maxcomprate maxconn maxconnrate maxpipes
  maxsessrate maxsslconn maxsslrate maxzlibmem mworker-max-reloads nbthread no-memory-trimming node
  noepoll noevports nogetaddrinfo nokqueue nopoll noreuseport nosplice numa-cpu-mapping pidfile
  pp2-never-send-local presetenv profiling.* quiet resetenv server-state-* set-dumpable set-var* setenv
  spread-checks ssl-* stats strict-limits tune.* uid ulimit-n unix-bind unsetenv user wurfl-* zero-warning`,
)}
${group('section', 'cache fcgi-app http-errors log-forward mailers peers program resolvers ring userlist')}
text bind.options`,
};

/** Matches the options of a server that take no value. */
export const serverSwitch =
  /^(agent-check|allow-0rtt|backup|check|check-(ssl|send-proxy|via-socks4)|disabled|enabled|(force|no)-.*|non-stick|send-proxy.*|ssl|ssl-reuse|stick|tfo|tls-tickets)$/;

/** Declares which of nginx's directives are simulated. */
import type { GivenSetting, SettingsDeclaration } from '../../lib/settings.ts';
import { parseSettingList } from '../../lib/settings.ts';
import { directiveTable, parseDirectiveTable } from './directives-data.ts';
import type { Directive } from './syntax.ts';
import { allDirectives } from './validation.ts';

const simulated = `text daemon error_log events http pid user worker_processes
text client_body_temp_path fastcgi_temp_path proxy_temp_path scgi_temp_path uwsgi_temp_path
text server listen server_name location internal limit_except root alias index try_files autoindex
text types default_type charset etag expires add_header error_page server_tokens stub_status
text access_log log_format log_not_found absolute_redirect port_in_redirect
text map if set return rewrite break allow deny satisfy auth_basic auth_basic_user_file
text auth_request auth_request_set client_max_body_size limit_req_zone limit_req limit_req_status
text set_real_ip_from real_ip_header real_ip_recursive ssl_certificate ssl_certificate_key
text ssl_reject_handshake
text gzip gzip_types gzip_min_length gzip_vary gzip_comp_level sub_filter sub_filter_once sub_filter_types
text upstream ip_hash hash resolver proxy_pass proxy_set_header proxy_hide_header proxy_method
text proxy_pass_request_body proxy_redirect proxy_intercept_errors proxy_connect_timeout
text proxy_read_timeout proxy_next_upstream_tries underscores_in_headers ignore_invalid_headers
text worker_connections=1024|16384 sendfile=on|off keepalive_timeout=65 proxy_http_version=1.1
text ssl_verify_client=off proxy_ssl_verify=off http2=off ssi=off
text proxy_cache proxy_cache_key proxy_cache_path proxy_cache_valid`;

/** `listen.quic` stands for the parameter `quic` of the directive `listen`. */
const parameters = `listen.http2 listen.quic listen.proxy_protocol listen.unix
text server.max_fails server.fail_timeout server.max_conns server.resolve
text proxy_cache_path.inactive proxy_cache_path.max_size proxy_cache_path.min_free`;

const otherDirectives = [...parseDirectiveTable(directiveTable).keys()].filter(
  (name) => !parseSettingList(simulated).has(name),
);

export const nginxDirectives: SettingsDeclaration = {
  program: 'nginx',
  kind: 'directive',
  simulated,
  notSimulated: `text ${otherDirectives.join(' ')}
text js_* geoip_* image_filter* xslt_* xml_entities otel_* ${parameters}`,
};

/** Lists a configuration's directives, and the parameters of `listen`, `server` and `proxy_cache_path`. */
export const settingsOfDirectives = (main: readonly Directive[]): GivenSetting[] =>
  allDirectives(main).flatMap(({ name, args }): GivenSetting[] => [
    [name, args.join(' ')],
    ...(/^(listen|server|proxy_cache_path)$/.test(name) ? args : [])
      .filter((word, i) => i > 0 || word.startsWith('unix:'))
      .map((word): GivenSetting => [`${name}.${word.split(/[=:]/)[0]}`, '']),
  ]);

export const nginxVariables: SettingsDeclaration = {
  program: 'nginx',
  kind: 'setting',
  source: 'variables',
  prefix: '$',
  simulated: `text arg_* args binary_remote_addr body_bytes_sent bytes_sent connection connection_requests
text content_length content_type cookie_* document_root document_uri host hostname http_* https is_args
text msec nginx_version pid pipe proxy_add_x_forwarded_for proxy_host query_string realip_remote_addr
text remote_addr remote_port remote_user request request_body request_filename request_id request_length
text request_method request_time request_uri scheme server_addr server_name server_port server_protocol
text status time_iso8601 time_local upstream_addr upstream_http_* upstream_response_length
text upstream_response_time upstream_status upstream_cache_status uri`,
  notSimulated: `text ancient_browser connection_time connections_* date_gmt date_local fastcgi_*
text geoip_* gzip_ratio http2 http3 invalid_referer limit_conn_status limit_rate limit_req_status
text modern_browser msie otel_* proxy_add_via proxy_port proxy_protocol_* realip_remote_port
text realpath_root request_body_file request_completion secure_link secure_link_expires sent_http_*
text sent_trailer_* slice_range ssl_* tcpinfo_* uid_got uid_reset uid_set upstream_bytes_*
text upstream_cache_etag upstream_cache_last_modified
text upstream_connect_time upstream_cookie_* upstream_header_time upstream_trailer_*`,
};

export const entryPointVariables: SettingsDeclaration = {
  program: 'the image nginx',
  kind: 'environment variable',
  simulated: `text NGINX_ENTRYPOINT_LOCAL_RESOLVERS NGINX_ENTRYPOINT_QUIET_LOGS
text NGINX_ENTRYPOINT_WORKER_PROCESSES_AUTOTUNE NGINX_ENVSUBST_FILTER NGINX_ENVSUBST_OUTPUT_DIR
text NGINX_ENVSUBST_TEMPLATE_DIR NGINX_ENVSUBST_TEMPLATE_SUFFIX`,
  notSimulated: 'text NGINX_ENVSUBST_STREAM_*',
};

export const entryPointScripts: SettingsDeclaration = {
  program: 'the image nginx',
  kind: 'file',
  simulated: `text /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh /docker-entrypoint.d/15-local-resolvers.envsh
text /docker-entrypoint.d/20-envsubst-on-templates.sh /docker-entrypoint.d/30-tune-worker-processes.sh`,
  notSimulated: 'text /docker-entrypoint.d/*',
};

/** The directives whose arguments can have variables. */
const usesVariables =
  /^(set|return|rewrite|if|map|root|alias|try_files|log_format|add_header|proxy_pass|proxy_set_header)$/;

/** Lists the variables that a configuration reads, but does not define itself. */
export function variablesOfDirectives(main: readonly Directive[]): GivenSetting[] {
  const all = allDirectives(main);
  const namesIn = (words: readonly string[], pattern: RegExp) =>
    [...words.join(' ').matchAll(pattern)].map(([, name = '']) => name.toLowerCase());
  const variable = /\$\{?([a-z_]\w*)/gi;
  const defined = all.flatMap(({ name, args }) => [
    ...namesIn(/^(\w+_)?set$/.test(name) ? args.slice(0, 1) : [], variable),
    ...namesIn(/^(map|geo|split_clients)$/.test(name) ? args.slice(-1) : [], variable),
    ...namesIn(args, /\(\?P?<(\w+)>/g),
  ]);
  return all
    .flatMap(({ name, args }) => (usesVariables.test(name) ? namesIn(args, variable) : []))
    .filter((name) => !defined.includes(name))
    .map((name) => [name, '']);
}

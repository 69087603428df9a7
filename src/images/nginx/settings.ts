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
text gzip gzip_types gzip_min_length gzip_vary gzip_comp_level sub_filter sub_filter_once sub_filter_types
text upstream ip_hash hash resolver proxy_pass proxy_set_header proxy_hide_header proxy_method
text proxy_pass_request_body proxy_redirect proxy_intercept_errors proxy_connect_timeout
text proxy_read_timeout proxy_next_upstream_tries
text worker_connections=1024|16384 sendfile=on|off keepalive_timeout=65 proxy_http_version=1.1
text ssl_verify_client=off proxy_ssl_verify=off http2=off ssi=off proxy_cache=off`;

/** `listen.quic` stands for the parameter `quic` of the directive `listen`. */
const parameters = `listen.http2 listen.quic listen.proxy_protocol listen.unix
text server.max_fails server.fail_timeout server.max_conns server.resolve`;

export const nginxDirectives: SettingsDeclaration = {
  program: 'nginx',
  kind: 'directive',
  simulated,
  notSimulated: () => {
    const names = [...parseDirectiveTable(directiveTable).keys()];
    return `text ${names.filter((name) => !parseSettingList(simulated).has(name)).join(' ')}
text js_* geoip_* image_filter* xslt_* xml_entities otel_* ${parameters}`;
  },
};

/** Lists a configuration's directives, and the parameters of `listen` and `server`. */
export const settingsOfDirectives = (main: readonly Directive[]): GivenSetting[] =>
  allDirectives(main).flatMap(({ name, args }): GivenSetting[] => [
    [name, args.join(' ')],
    ...(name === 'listen' || name === 'server' ? args : [])
      .filter((word, i) => i > 0 || word.startsWith('unix:'))
      .map((word): GivenSetting => [`${name}.${word.split(/[=:]/)[0]}`, '']),
  ]);

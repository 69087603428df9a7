/**
 * The directives of nginx's modules: name, allowed contexts and numbers of arguments. Contexts: m
 * main, e events, h http, s server, l location, i `if`, u upstream, t types, p map, g geo, z
 * stream. `+` means at least one argument, and `{` that the directive has a block.
 */
const table = `
user m 12|worker_processes m 1|worker_rlimit_nofile m 1|worker_shutdown_timeout m 1|pid m 1
worker_cpu_affinity m +|worker_priority m 1|daemon m 1|master_process m 1|load_module m 1|env m 1
error_log mhsl +|events m 0{|http m 0{|pcre_jit m 1|lock_file m 1|working_directory m 1
worker_connections e 1|multi_accept e 1|use e 1|accept_mutex e 1|accept_mutex_delay e 1
server h 0{|server u +|upstream h 1{|map h 2{|geo h 12{|types hsl 0{|split_clients h 2{
location sl 12{|if sl +{|limit_except l +{
listen s +|server_name s +|root hsli 1|alias l 1|index hsl +|try_files sl +|internal l 0
default_type hsl 1|charset hsli 1|etag hsl 1|expires hsli 12|add_header hsli 23|autoindex hsl 1
autoindex_exact_size hsl 1|autoindex_format hsl 1|autoindex_localtime hsl 1|error_page hsli +
access_log hsli +|log_format h +|log_not_found hsl 1|open_log_file_cache hsl +|recursive_error_pages hsl 1
sendfile hsli 1|sendfile_max_chunk hsl 1|tcp_nopush hsl 1|tcp_nodelay hsl 1|keepalive_timeout hsl 12
keepalive_requests hslu 1|keepalive_time hslu 1|keepalive u 1|reset_timedout_connection hsl 1|send_timeout hsl 1
client_max_body_size hsl 1|client_body_buffer_size hsl 1|client_body_timeout hsl 1|client_body_temp_path hsl +
client_header_buffer_size hs 1|client_header_timeout hs 1|large_client_header_buffers hs 2|merge_slashes hs 1
client_body_in_file_only hsl 1|server_tokens hsl 1|server_names_hash_bucket_size h 1|server_names_hash_max_size h 1
types_hash_max_size hsl 1|types_hash_bucket_size hsl 1|variables_hash_max_size h 1|variables_hash_bucket_size h 1
map_hash_bucket_size h 1|map_hash_max_size h 1|absolute_redirect hsl 1|port_in_redirect hsl 1
server_name_in_redirect hsl 1|underscores_in_headers hs 1|ignore_invalid_headers hs 1|satisfy hsl 1
resolver hslu +|resolver_timeout hslu 1|open_file_cache hsl 12|open_file_cache_valid hsl 1
open_file_cache_min_uses hsl 1|open_file_cache_errors hsl 1|output_buffers hsl 2|postpone_output hsl 1
if_modified_since hsl 1|max_ranges hsl 1|chunked_transfer_encoding hsl 1|disable_symlinks hsl +|msie_padding hsl 1
return sli 12|rewrite sli 23|rewrite_log hsli 1|set sli 2|break sli 0|allow hsl 1|deny hsl 1
auth_basic hsl 1|auth_basic_user_file hsl 1|auth_request hsl 1|stub_status sl 01|empty_gif l 0
gzip hsli 1|gzip_types hsl +|gzip_vary hsl 1|gzip_proxied hsl +|gzip_comp_level hsl 1|gzip_min_length hsl 1
gzip_buffers hsl 2|gzip_http_version hsl 1|gzip_disable hsl +|gzip_static hsl 1|sub_filter hsl 2|sub_filter_once hsl 1
sub_filter_types hsl +|http2 hs 1|http2_push hsl 1|http2_max_concurrent_streams hs 1|ssi hsli 1
proxy_pass li 1|proxy_set_header hsl 2|proxy_http_version hsl 1|proxy_redirect hsl 12|proxy_buffering hsl 1
proxy_buffers hsl 2|proxy_buffer_size hsl 1|proxy_busy_buffers_size hsl 1|proxy_connect_timeout hsl 1
proxy_read_timeout hsl 1|proxy_send_timeout hsl 1|proxy_next_upstream hsl +|proxy_next_upstream_tries hsl 1
proxy_next_upstream_timeout hsl 1|proxy_intercept_errors hsl 1|proxy_hide_header hsl 1|proxy_pass_header hsl 1
proxy_pass_request_headers hsl 1|proxy_pass_request_body hsl 1|proxy_request_buffering hsl 1|proxy_method hsl 1
proxy_ssl_verify hsl 1|proxy_ssl_server_name hsl 1|proxy_ssl_name hsl 1|proxy_ssl_protocols hsl +
proxy_ssl_certificate hsl 1|proxy_ssl_certificate_key hsl 1|proxy_ssl_trusted_certificate hsl 1
proxy_cache hsl 1|proxy_cache_path h +|proxy_cache_valid hsl +|proxy_cache_key hsl 1|proxy_cache_bypass hsl +
proxy_no_cache hsl +|proxy_cache_use_stale hsl +|proxy_temp_path hsl +|proxy_max_temp_file_size hsl 1
proxy_ignore_headers hsl +|proxy_cookie_path hsl 12|proxy_cookie_domain hsl 12|proxy_ignore_client_abort hsl 1
proxy_headers_hash_max_size hsl 1|proxy_headers_hash_bucket_size hsl 1|proxy_socket_keepalive hsl 1
fastcgi_pass li 1|fastcgi_index hsl 1|fastcgi_param hsl 23|fastcgi_split_path_info l 1|fastcgi_temp_path hsl +
fastcgi_read_timeout hsl 1|fastcgi_buffers hsl 2|fastcgi_buffer_size hsl 1|fastcgi_intercept_errors hsl 1
uwsgi_pass li 1|uwsgi_param hsl 23|uwsgi_temp_path hsl +|scgi_temp_path hsl +|grpc_pass li 1|grpc_set_header hsl 2
least_conn u 0|ip_hash u 0|hash u 12|random u 012|zone u 12|queue u 12
limit_req_zone h 34|limit_req hsl 123|limit_conn_zone h 2|limit_conn hsl 2|limit_rate hsli 1|limit_rate_after hsli 1
limit_req_status hsl 1|limit_conn_status hsl 1|limit_req_log_level hsl 1|real_ip_header hsl 1
set_real_ip_from hsl 1|real_ip_recursive hsl 1
ssl_certificate hs 1|ssl_certificate_key hs 1|ssl_protocols hs +|ssl_ciphers hs 1|ssl_prefer_server_ciphers hs 1
ssl_session_cache hs 12|ssl_session_timeout hs 1|ssl_session_tickets hs 1|ssl_dhparam hs 1|ssl_ecdh_curve hs 1
ssl_client_certificate hs 1|ssl_verify_client hs 1|ssl_verify_depth hs 1|ssl_stapling hs 1|ssl_stapling_verify hs 1
ssl_trusted_certificate hs 1|ssl_buffer_size hs 1|ssl_password_file hs 1|ssl_reject_handshake hs 1
`;

export interface DirectiveSpec {
  readonly contexts: string;
  /** The allowed numbers of arguments, or `+` for one or more. */
  readonly argumentCounts: string;
  readonly hasBlock: boolean;
}

/** The directives by name. A name can have different meanings in different contexts. */
export const knownDirectives: ReadonlyMap<string, readonly DirectiveSpec[]> = (() => {
  const known = new Map<string, DirectiveSpec[]>();
  for (const line of table.trim().split(/[\n|]/)) {
    const [name = '', contexts = '', counts = ''] = line.trim().split(' ');
    const argumentCounts = counts.replace('{', '');
    const spec = { contexts, argumentCounts, hasBlock: counts.endsWith('{') };
    known.set(name, [...(known.get(name) ?? []), spec]);
  }
  return known;
})();

/** The context that each block directive opens. */
export const contextOf: Readonly<Record<string, string>> = {
  events: 'e',
  http: 'h',
  server: 's',
  location: 'l',
  if: 'i',
  upstream: 'u',
  limit_except: 'l',
};

/** Whether a block holds key-value pairs instead of directives. */
export const isTable = (name: string): boolean =>
  ['types', 'map', 'geo', 'split_clients'].includes(name);

/**
 * The directives of nginx 1.27 and its built-in modules. Each line has the allowed contexts, the
 * arguments, and the directives that share them.
 *
 * - Contexts: m main, e events, h http, s server, l location, u upstream, x limit_except, i `if` in
 *   a server, j `if` in a location.
 * - Arguments: the allowed counts, or `2+` for at least two. `{` follows if there is a block.
 * - A final letter marks a directive that a block may have only once, and gives its type: f flag,
 *   s size, t time, n number, o other.
 */
export const directiveTable = `
e 1 debug_connection use worker_connections
e 1f accept_mutex multi_accept
e 1n epoll_events worker_aio_requests
e 1t accept_mutex_delay
h 0{ server
h 12{ geo
h 1n map_hash_bucket_size map_hash_max_size server_names_hash_bucket_size
h 1n server_names_hash_max_size variables_hash_bucket_size variables_hash_max_size
h 1s http2_recv_buffer_size
h 1{ upstream
h 2 limit_conn_zone
h 2+ fastcgi_cache_path log_format proxy_cache_path scgi_cache_path uwsgi_cache_path
h 2{ charset_map map split_clients
h 3 limit_req_zone
hs + ssl_protocols
hs 1 http2_idle_timeout http2_max_concurrent_pushes http2_max_field_size http2_max_header_size
hs 1 http2_max_requests http2_recv_timeout quic_host_key ssl_certificate ssl_certificate_key
hs 1 ssl_ocsp_cache ssl_password_file ssl_session_ticket_key
hs 12 ssl_session_cache
hs 123 ssl_certificate_cache
hs 1f http2 http3 http3_hq ignore_invalid_headers merge_slashes quic_gso quic_retry ssl_early_data
hs 1f ssl_prefer_server_ciphers ssl_reject_handshake ssl_session_tickets ssl_stapling
hs 1f ssl_stapling_verify underscores_in_headers
hs 1n http2_max_concurrent_streams http2_streams_index_size http3_max_concurrent_streams
hs 1n quic_active_connection_id_limit ssl_verify_depth
hs 1o ssl_ciphers ssl_client_certificate ssl_crl ssl_dhparam ssl_ecdh_curve ssl_ocsp
hs 1o ssl_ocsp_responder ssl_stapling_file ssl_stapling_responder ssl_trusted_certificate
hs 1o ssl_verify_client
hs 1s client_header_buffer_size connection_pool_size http2_body_preread_size http2_pool_size
hs 1s http3_stream_buffer_size request_pool_size ssl_buffer_size
hs 1t client_header_timeout ssl_session_timeout
hs 2 large_client_header_buffers ssl_conf_command
hsilj 1f rewrite_log uninitialized_variable_warn
hsl + addition_types ancient_browser charset_types dav_methods error_log fastcgi_cache_bypass
hsl + fastcgi_cache_methods fastcgi_cache_use_stale fastcgi_cache_valid fastcgi_ignore_headers
hsl + fastcgi_next_upstream fastcgi_no_cache grpc_ignore_headers grpc_next_upstream
hsl + grpc_ssl_protocols gzip_disable gzip_proxied gzip_types index memcached_next_upstream
hsl + proxy_cache_bypass proxy_cache_methods proxy_cache_use_stale proxy_cache_valid
hsl + proxy_ignore_headers proxy_next_upstream proxy_no_cache proxy_ssl_protocols resolver
hsl + scgi_cache_bypass scgi_cache_methods scgi_cache_use_stale scgi_cache_valid
hsl + scgi_ignore_headers scgi_next_upstream scgi_no_cache ssi_types sub_filter_types
hsl + uwsgi_cache_bypass uwsgi_cache_methods uwsgi_cache_use_stale uwsgi_cache_valid
hsl + uwsgi_ignore_headers uwsgi_next_upstream uwsgi_no_cache uwsgi_ssl_protocols
hsl 0{ types
hsl 1 aio ancient_browser_value directio fastcgi_cache fastcgi_cache_key fastcgi_catch_stderr
hsl 1 fastcgi_hide_header fastcgi_limit_rate fastcgi_pass_header fastcgi_split_path_info
hsl 1 fastcgi_store grpc_hide_header grpc_pass_header grpc_ssl_certificate grpc_ssl_certificate_key
hsl 1 grpc_ssl_password_file http2_push http2_push_preload mirror modern_browser_value proxy_cache
hsl 1 proxy_cache_key proxy_hide_header proxy_limit_rate proxy_pass_header proxy_ssl_certificate
hsl 1 proxy_ssl_certificate_key proxy_ssl_password_file proxy_store real_ip_header scgi_cache
hsl 1 scgi_cache_key scgi_hide_header scgi_limit_rate scgi_pass_header scgi_store set_real_ip_from
hsl 1 userid_expires userid_mark uwsgi_cache uwsgi_cache_key uwsgi_hide_header uwsgi_limit_rate
hsl 1 uwsgi_pass_header uwsgi_ssl_certificate uwsgi_ssl_certificate_key uwsgi_ssl_password_file
hsl 1 uwsgi_store
hsl 12 disable_symlinks fastcgi_bind grpc_bind keepalive_disable memcached_bind modern_browser
hsl 12 open_file_cache proxy_bind proxy_cookie_domain proxy_cookie_path proxy_redirect scgi_bind
hsl 12 uwsgi_bind
hsl 123 dav_access fastcgi_store_access grpc_ssl_certificate_cache limit_req
hsl 123 proxy_ssl_certificate_cache proxy_store_access scgi_store_access userid_flags
hsl 123 uwsgi_ssl_certificate_cache uwsgi_store_access
hsl 1234 client_body_temp_path fastcgi_temp_path open_log_file_cache proxy_cookie_flags
hsl 1234 proxy_temp_path scgi_temp_path uwsgi_temp_path
hsl 12o keepalive_timeout
hsl 1f absolute_redirect aio_write autoindex autoindex_exact_size autoindex_localtime
hsl 1f chunked_transfer_encoding client_body_in_single_buffer create_full_put_path etag
hsl 1f fastcgi_buffering fastcgi_cache_background_update fastcgi_cache_lock
hsl 1f fastcgi_cache_revalidate fastcgi_force_ranges fastcgi_ignore_client_abort
hsl 1f fastcgi_intercept_errors fastcgi_keep_conn fastcgi_pass_request_body
hsl 1f fastcgi_pass_request_headers fastcgi_request_buffering fastcgi_socket_keepalive
hsl 1f grpc_intercept_errors grpc_socket_keepalive grpc_ssl_server_name grpc_ssl_session_reuse
hsl 1f grpc_ssl_verify gunzip gzip_no_buffer gzip_vary limit_conn_dry_run limit_req_dry_run
hsl 1f log_not_found log_subrequest memcached_socket_keepalive mirror_request_body
hsl 1f mp4_start_key_frame msie_padding msie_refresh open_file_cache_errors open_file_cache_events
hsl 1f port_in_redirect proxy_buffering proxy_cache_background_update proxy_cache_convert_head
hsl 1f proxy_cache_lock proxy_cache_revalidate proxy_force_ranges proxy_ignore_client_abort
hsl 1f proxy_intercept_errors proxy_pass_request_body proxy_pass_request_headers
hsl 1f proxy_pass_trailers proxy_request_buffering proxy_socket_keepalive proxy_ssl_server_name
hsl 1f proxy_ssl_session_reuse proxy_ssl_verify real_ip_recursive recursive_error_pages
hsl 1f reset_timedout_connection scgi_buffering scgi_cache_background_update scgi_cache_lock
hsl 1f scgi_cache_revalidate scgi_force_ranges scgi_ignore_client_abort scgi_intercept_errors
hsl 1f scgi_pass_request_body scgi_pass_request_headers scgi_request_buffering
hsl 1f scgi_socket_keepalive server_name_in_redirect ssi_ignore_recycled_buffers ssi_last_modified
hsl 1f ssi_silent_errors sub_filter_last_modified sub_filter_once tcp_nodelay tcp_nopush
hsl 1f uwsgi_buffering uwsgi_cache_background_update uwsgi_cache_lock uwsgi_cache_revalidate
hsl 1f uwsgi_force_ranges uwsgi_ignore_client_abort uwsgi_intercept_errors uwsgi_pass_request_body
hsl 1f uwsgi_pass_request_headers uwsgi_request_buffering uwsgi_socket_keepalive
hsl 1f uwsgi_ssl_server_name uwsgi_ssl_session_reuse uwsgi_ssl_verify
hsl 1n fastcgi_cache_min_uses fastcgi_next_upstream_tries grpc_next_upstream_tries
hsl 1n grpc_ssl_verify_depth gzip_comp_level keepalive_requests limit_conn_status limit_req_status
hsl 1n max_ranges memcached_gzip_flag memcached_next_upstream_tries min_delete_depth
hsl 1n open_file_cache_min_uses proxy_cache_min_uses proxy_headers_hash_bucket_size
hsl 1n proxy_headers_hash_max_size proxy_next_upstream_tries proxy_ssl_verify_depth
hsl 1n scgi_cache_min_uses scgi_next_upstream_tries types_hash_bucket_size types_hash_max_size
hsl 1n userid_service uwsgi_cache_min_uses uwsgi_modifier1 uwsgi_modifier2
hsl 1n uwsgi_next_upstream_tries uwsgi_ssl_verify_depth
hsl 1o add_after_body add_before_body auth_request autoindex_format client_body_in_file_only
hsl 1o default_type fastcgi_index grpc_ssl_ciphers grpc_ssl_crl grpc_ssl_name
hsl 1o grpc_ssl_trusted_certificate gzip_http_version gzip_static if_modified_since
hsl 1o limit_conn_log_level limit_req_log_level lingering_close proxy_http_version proxy_method
hsl 1o proxy_set_body proxy_ssl_ciphers proxy_ssl_crl proxy_ssl_name proxy_ssl_trusted_certificate
hsl 1o satisfy secure_link secure_link_md5 secure_link_secret server_tokens userid userid_domain
hsl 1o userid_name userid_p3p userid_path uwsgi_ssl_ciphers uwsgi_ssl_crl uwsgi_ssl_name
hsl 1o uwsgi_ssl_trusted_certificate uwsgi_string
hsl 1s client_body_buffer_size client_max_body_size directio_alignment fastcgi_buffer_size
hsl 1s fastcgi_busy_buffers_size fastcgi_cache_max_range_offset fastcgi_max_temp_file_size
hsl 1s fastcgi_send_lowat fastcgi_temp_file_write_size grpc_buffer_size gzip_hash gzip_min_length
hsl 1s gzip_window http2_chunk_size memcached_buffer_size mp4_buffer_size mp4_max_buffer_size
hsl 1s postpone_gzipping postpone_output proxy_buffer_size proxy_busy_buffers_size
hsl 1s proxy_cache_max_range_offset proxy_max_temp_file_size proxy_send_lowat
hsl 1s proxy_temp_file_write_size read_ahead scgi_buffer_size scgi_busy_buffers_size
hsl 1s scgi_cache_max_range_offset scgi_max_temp_file_size scgi_temp_file_write_size send_lowat
hsl 1s sendfile_max_chunk slice ssi_min_file_chunk ssi_value_length subrequest_output_buffer_size
hsl 1s uwsgi_buffer_size uwsgi_busy_buffers_size uwsgi_cache_max_range_offset
hsl 1s uwsgi_max_temp_file_size uwsgi_temp_file_write_size
hsl 1t auth_delay client_body_timeout fastcgi_cache_lock_age fastcgi_cache_lock_timeout
hsl 1t fastcgi_connect_timeout fastcgi_next_upstream_timeout fastcgi_read_timeout
hsl 1t fastcgi_send_timeout grpc_connect_timeout grpc_next_upstream_timeout grpc_read_timeout
hsl 1t grpc_send_timeout keepalive_min_timeout keepalive_time lingering_time lingering_timeout
hsl 1t memcached_connect_timeout memcached_next_upstream_timeout memcached_read_timeout
hsl 1t memcached_send_timeout open_file_cache_valid proxy_cache_lock_age proxy_cache_lock_timeout
hsl 1t proxy_connect_timeout proxy_next_upstream_timeout proxy_read_timeout proxy_send_timeout
hsl 1t resolver_timeout scgi_cache_lock_age scgi_cache_lock_timeout scgi_connect_timeout
hsl 1t scgi_next_upstream_timeout scgi_read_timeout scgi_send_timeout send_timeout
hsl 1t uwsgi_cache_lock_age uwsgi_cache_lock_timeout uwsgi_connect_timeout
hsl 1t uwsgi_next_upstream_timeout uwsgi_read_timeout uwsgi_send_timeout
hsl 2 auth_request_set fastcgi_buffers grpc_set_header grpc_ssl_conf_command gunzip_buffers
hsl 2 gzip_buffers limit_conn output_buffers proxy_buffers proxy_set_header proxy_ssl_conf_command
hsl 2 scgi_buffers sub_filter uwsgi_buffers uwsgi_ssl_conf_command
hsl 23 fastcgi_param scgi_param uwsgi_param
hslj 1 charset limit_rate limit_rate_after source_charset
hslj 12o expires
hslj 1f gzip override_charset sendfile ssi
hslj 1o post_action root
hslj 2+ error_page
hslj 23 add_header add_trailer
hsljx + access_log
hslx 1 allow deny
hslx 1o auth_basic auth_basic_user_file
l +{ limit_except
l 0 empty_gif flv internal mp4
l 1f random_index
l 1o alias
lj 1 fastcgi_pass grpc_pass memcached_pass scgi_pass uwsgi_pass
ljx 1o proxy_pass
m + error_log worker_cpu_affinity
m 0{ events http mail stream
m 1 env load_module ssl_engine worker_priority worker_processes
m 12 user
m 1f daemon master_process pcre_jit quic_bpf ssl_object_cache_inheritable
m 1n worker_rlimit_nofile
m 1o debug_points lock_file pid working_directory
m 1s worker_rlimit_core
m 1t timer_resolution worker_shutdown_timeout
m 23 thread_pool
s + listen server_name
silj 0 break
silj 12 return
silj 2 set
silj 23 rewrite
sl + valid_referers
sl +{ if
sl 01 stub_status
sl 12{ location
sl 1n referer_hash_bucket_size referer_hash_max_size
sl 2+o try_files
u + resolver server
u 0 ip_hash least_conn
u 012 random
u 1 keepalive
u 12 hash zone
u 1n keepalive_requests
u 1t keepalive_time keepalive_timeout resolver_timeout
`;

export interface DirectiveSpec {
  readonly contexts: string;
  /** The allowed numbers of arguments, or a minimum such as `2+`. */
  readonly argumentCounts: string;
  /** The final letter of the table's arguments, `{`, or empty. */
  readonly type: string;
}

const parsedTables = new Map<string, ReadonlyMap<string, readonly DirectiveSpec[]>>();

/** Parses a table. A name can have different meanings in different contexts. */
export function parseDirectiveTable(table: string): ReadonlyMap<string, readonly DirectiveSpec[]> {
  const parsed = parsedTables.get(table);
  if (parsed !== undefined) return parsed;
  const known = new Map<string, DirectiveSpec[]>();
  for (const line of table.trim().split('\n')) {
    const [contexts = '', args = '', ...names] = line.split(' ');
    const [argumentCounts = '', type = ''] = args.split(/([a-z{])/);
    for (const name of names)
      known.set(name, [...(known.get(name) ?? []), { contexts, argumentCounts, type }]);
  }
  parsedTables.set(table, known);
  return known;
}

/** Whether a block's content is not checked, because it has no HTTP directives. */
export const isOpaqueBlock = (name: string): boolean =>
  /^(types|map|geo|split_clients|charset_map|stream|mail)$/.test(name);

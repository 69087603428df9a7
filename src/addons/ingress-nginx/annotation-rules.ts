/**
 * The group, risk and valid values of each annotation. Upstream: internal/ingress/annotations, and
 * its parser/validators.go.
 */
import { isAddressRange } from '../../images/nginx/validation.ts';

/**
 * Each line has a group, a risk, the result of an invalid value, the kind of value, and annotations.
 * An invalid value is ignored, makes the location answer 503 (`deny`), or rejects the whole Ingress.
 */
const table = `
Aliases high reject serverNames server-alias
BasicDigestAuth low reject basic|digest auth-type
BasicDigestAuth low reject auth-file|auth-map auth-secret-type
BasicDigestAuth medium deny name auth-secret
BasicDigestAuth medium reject name auth-realm
ExternalAuth high reject urlWithVariables auth-url
ExternalAuth high ignore urlWithVariables auth-signin
ExternalAuth low deny GET|HEAD|POST|PUT|PATCH|DELETE|CONNECT|OPTIONS|TRACE auth-method
ExternalAuth medium ignore url auth-signin-redirect-param auth-request-redirect
ExternalAuth medium deny headers auth-response-headers
ExternalAuth medium ignore any auth-cache-key auth-cache-duration auth-proxy-set-headers
ExternalAuth low ignore bool auth-always-set-cookie
ExternalAuth critical ignore any auth-snippet
EnableGlobalAuth low ignore bool enable-global-auth
CertificateAuth medium reject name auth-tls-secret
CertificateAuth medium ignore any auth-tls-verify-client
CertificateAuth high ignore any auth-tls-error-page auth-tls-match-cn
Allowlist medium deny ranges allowlist-source-range whitelist-source-range
Denylist medium deny ranges denylist-source-range
Satisfy low ignore any|all satisfy
Redirect low reject bool from-to-www-redirect relative-redirects
Redirect medium reject url permanent-redirect temporal-redirect
Redirect low reject int permanent-redirect-code temporal-redirect-code
Rewrite medium ignore path rewrite-target app-root
Rewrite low ignore bool ssl-redirect use-regex
Rewrite medium ignore bool force-ssl-redirect preserve-trailing-slash
UsePortInRedirects low ignore bool use-port-in-redirects
XForwardedPrefix medium reject path x-forwarded-prefix
Canary low ignore bool canary
Canary low ignore int canary-weight canary-weight-total
Canary medium ignore name canary-by-header canary-by-header-value canary-by-cookie
Canary medium ignore pattern canary-by-header-pattern
SessionAffinity low ignore cookie|cookie affinity
SessionAffinity medium ignore balanced|persistent affinity-mode
SessionAffinity low ignore sticky|legacy affinity-canary-behavior
SessionAffinity medium ignore name session-cookie-name session-cookie-domain
SessionAffinity medium ignore int session-cookie-expires session-cookie-max-age
SessionAffinity medium ignore url session-cookie-path
SessionAffinity low ignore bool session-cookie-secure
SessionAffinity low ignore sameSite session-cookie-samesite
CorsConfig low ignore bool enable-cors cors-allow-credentials
CorsConfig medium ignore origins cors-allow-origin
CorsConfig medium ignore headers cors-allow-headers cors-allow-methods
CorsConfig medium ignore exposedHeaders cors-expose-headers
CorsConfig low ignore int cors-max-age
RateLimit low reject int limit-rps limit-rpm limit-connections
RateLimit low ignore int limit-burst-multiplier limit-rate limit-rate-after
RateLimit low reject ranges limit-allowlist limit-whitelist
Proxy low ignore int proxy-connect-timeout proxy-read-timeout proxy-send-timeout proxy-next-upstream-tries
Proxy medium ignore size proxy-body-size
Proxy medium ignore url proxy-redirect-from proxy-redirect-to
Proxy medium ignore any proxy-cookie-path proxy-cookie-domain proxy-next-upstream
ProxySSL medium ignore any proxy-ssl-secret proxy-ssl-ciphers
ProxySSL high ignore any proxy-ssl-name
BackendProtocol low ignore protocol backend-protocol
ClientBodyBufferSize low reject size client-body-buffer-size
Connection low reject close|keep-alive connection-proxy-header
CustomHeaders medium ignore any custom-headers
CustomHTTPErrors low reject statuses custom-http-errors
DisableProxyInterceptErrors low reject bool disable-proxy-intercept-errors
DefaultBackend low reject service default-backend
FastCGI medium ignore any fastcgi-index fastcgi-params-configmap
LoadBalancing low reject round_robin|chash|chashsubset|sticky_balanced|sticky_persistent|ewma load-balance
Logs low ignore bool enable-access-log
Mirror high ignore any mirror-target mirror-host
ModSecurity high ignore any modsecurity-transaction-id
ModSecurity critical ignore any modsecurity-snippet
Opentelemetry medium ignore any opentelemetry-operation-name
ServiceUpstream low ignore bool service-upstream
SSLPassthrough low reject bool ssl-passthrough
UpstreamHashBy high reject variables upstream-hash-by
UpstreamVhost low reject pattern upstream-vhost
ConfigurationSnippet critical ignore any configuration-snippet
ServerSnippet critical ignore any server-snippet
StreamSnippet critical ignore any stream-snippet`;

/** The risks, from the lowest. */
export const risks = ['low', 'medium', 'high', 'critical'];

export interface AnnotationRule {
  readonly group: string;
  /** An index of `risks`. */
  readonly risk: number;
  readonly whenInvalid: string;
  /** A key of `patterns`, `ranges`, `any`, or the valid values separated by `|`. */
  readonly kind: string;
}

let rules: ReadonlyMap<string, AnnotationRule> | undefined;

/** Returns an annotation's rule. Annotations with a low risk and no effect here have none. */
export function ruleOf(name: string): AnnotationRule | undefined {
  rules ??= new Map(
    table.split('\n').flatMap((line) => {
      const [group = '', risk = '', whenInvalid = '', kind = '', ...names] = line.split(' ');
      return names.map((one) => [one, { group, risk: risks.indexOf(risk), whenInvalid, kind }]);
    }),
  );
  return rules.get(name);
}

const patterns: Readonly<Record<string, RegExp>> = {
  bool: /^([01tfTF]|true|True|TRUE|false|False|FALSE)$/,
  int: /^[+-]?\d+$/,
  size: /^\d+[bkmg]?$/i,
  name: /^[\w\-.~/: ]*$/,
  path: /^[\w\-.~/:$]*$/,
  url: /^[\w\-.~/:,?&=]*$/,
  urlWithVariables: /^[\w\-.~/:,?&=$ ]*$/,
  pattern: /^[\w\-.~/:^$[\](){}*+?|&=\\]*$/,
  serverNames: /^[\w\-.~/:^$[\](){}*+?|&=\\, ]*$/,
  variables: /^[\w\-${}.]*$/,
  headers: /^[\w\-, ]*$/,
  exposedHeaders: /^[\w\-,* ]*$/,
  origins: /^(\*|([a-zA-Z\d\-., ]|:\/\/|\*\.|:\d)*)$/,
  statuses: /^([45]\d\d,? *)*$/,
  service: /^[a-z]([a-z\d-]{0,61}[a-z\d])?$/,
  protocol: /^(auto_http|https?|grpcs?|fcgi)$/i,
  sameSite: /^(none|lax|strict)$/i,
};

/** Whether a value is valid for a kind of annotation. */
export function isValidValue(kind: string, value: string): boolean {
  if (kind === 'ranges') return value.split(',').every((one) => isAddressRange(one.trim()));
  return kind === 'any' || (patterns[kind]?.test(value) ?? kind.split('|').includes(value));
}

/** Whether the controller must parse a kind of value, and so checks it even without validation. */
export const isParsedKind = (kind: string): boolean =>
  /^(bool|int|size|ranges|statuses|protocol)$|\|/.test(kind);

/** Converts a valid boolean to `true` or `false`. */
export const normalizeBool = (value: string): string => String(/^[1tT]/.test(value));

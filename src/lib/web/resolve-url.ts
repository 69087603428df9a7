/** Relative URLs, resolved as browsers do. */

/** Resolves a URL reference against a base (RFC 3986, section 5.2), and drops the fragment. */
export function resolveUrl(reference: string, base: string): string {
  const to = reference.trim().replace(/#.*$/s, '');
  if (/^[a-z][a-z0-9+.-]*:/i.test(to)) return to;
  const [, scheme = 'http:', authority = '', basePath = '', query = ''] =
    /^(?:([a-z][a-z0-9+.-]*:)?\/\/)?([^/?#]*)([^?#]*)(\?[^#]*)?/i.exec(base) ?? [];
  const path = basePath === '' ? '/' : basePath;
  if (to.startsWith('//')) return `${scheme}${to}`;
  const origin = `${scheme}//${authority}`;
  if (to === '') return `${origin}${path}${query}`;
  if (to.startsWith('?')) return `${origin}${path}${to}`;
  const [, steps = '', rest = ''] = /^([^?]*)(\?.*)?$/s.exec(to) ?? [];
  const whole = steps.startsWith('/') ? steps : `${path.replace(/[^/]*$/, '')}${steps}`;
  return `${origin}${withoutDots(whole)}${rest}`;
}

/** Removes dot segments: `/a/./b/../c` becomes `/a/c`. */
function withoutDots(path: string): string {
  const segments: string[] = [];
  const steps = path.split('/').slice(1);
  for (const [i, step] of steps.entries()) {
    const isLast = i === steps.length - 1;
    if (step === '..') segments.pop();
    else if (step !== '.') segments.push(step);
    if (isLast && (step === '..' || step === '.')) segments.push('');
  }
  return `/${segments.join('/')}`;
}

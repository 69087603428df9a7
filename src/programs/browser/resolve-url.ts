/** Where a reference on a page leads: RFC 3986, section 5.2, without what comes after `#`. */
export function resolveUrl(reference: string, base: string): string {
  const to = reference.trim().replace(/#.*$/s, '');
  if (/^[a-z][a-z0-9+.-]*:/i.test(to)) return to;
  const [, scheme = 'http:', authority = '', way = '', query = ''] =
    /^(?:([a-z][a-z0-9+.-]*:)?\/\/)?([^/?#]*)([^?#]*)(\?[^#]*)?/i.exec(base) ?? [];
  const path = way === '' ? '/' : way;
  if (to.startsWith('//')) return `${scheme}${to}`;
  const origin = `${scheme}//${authority}`;
  if (to === '') return `${origin}${path}${query}`;
  if (to.startsWith('?')) return `${origin}${path}${to}`;
  const [, steps = '', rest = ''] = /^([^?]*)(\?.*)?$/s.exec(to) ?? [];
  const whole = steps.startsWith('/') ? steps : `${path.replace(/[^/]*$/, '')}${steps}`;
  return `${origin}${withoutDots(whole)}${rest}`;
}

/** `/a/./b/../c` is `/a/c`. */
function withoutDots(path: string): string {
  const kept: string[] = [];
  const steps = path.split('/').slice(1);
  for (const [i, step] of steps.entries()) {
    const isLast = i === steps.length - 1;
    if (step === '..') kept.pop();
    else if (step !== '.') kept.push(step);
    if (isLast && (step === '..' || step === '.')) kept.push('');
  }
  return `/${kept.join('/')}`;
}

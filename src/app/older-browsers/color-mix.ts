/**
 * A `color-mix()` polyfill for Chrome before 111. Each mix of theme colours becomes a custom
 * property on the root, recomputed when the theme changes.
 */
import { mixColors } from './mix-colors.ts';

/** Matches `color-mix(in srgb, var(--ink) 8%, transparent)`, the only form in use. */
const mixture = /color-mix\(in srgb, ?var\((--[\w-]+)\) (\d+)%, ?(transparent|var\(--[\w-]+\))\)/g;

const root = document.documentElement;
/** The custom property that replaces each mix. */
const names = new Map<string, string>();

function colorOf(value: string): string {
  const probe = document.createElement('i');
  probe.style.color = value;
  root.append(probe);
  const { color } = getComputedStyle(probe);
  probe.remove();
  return color;
}

function mix(): void {
  for (const [text, name] of names) {
    const [, one = '', share = '', other = ''] = [...text.matchAll(mixture)][0] ?? [];
    const color = mixColors(colorOf(`var(${one})`), colorOf(other), Number(share) / 100);
    root.style.setProperty(name, color);
  }
}

function nameOf(text: string, property: string): string {
  // The editor's colours are not defined on the root, so they cannot be replaced.
  if (getComputedStyle(root).getPropertyValue(property) === '') return text;
  const name = names.get(text) ?? `--mixed-${names.size}`;
  names.set(text, name);
  return `var(${name})`;
}

/** Rewrites the rules. Browsers keep an unknown function if it contains a `var()`. */
function rewrite(rules: CSSRuleList): void {
  for (const rule of rules) {
    if ('cssRules' in rule) rewrite(rule.cssRules as CSSRuleList);
    if (!(rule instanceof CSSStyleRule) || !rule.style.cssText.includes('color-mix(')) continue;
    rule.style.cssText = rule.style.cssText.replaceAll(mixture, nameOf);
  }
}

function rewriteAll(): void {
  for (const sheet of document.styleSheets) rewrite(sheet.cssRules);
  mix();
}

rewriteAll();
new MutationObserver(mix).observe(root, { attributeFilter: ['data-theme'] });
// Lazy chunks add stylesheets. Their `load` event does not bubble, so it is captured.
document.addEventListener('load', rewriteAll, true);

/** The rules of .helmignore. Follows Helm's pkg/ignore/rules.go. */
import { ChartError } from './chart.ts';
import { compileGlob } from './glob.ts';

/** Whether a path inside the chart is left out. */
export type IgnoreRule = (path: string, isDirectory: boolean) => boolean;

export function parseIgnoreRules(text: string): IgnoreRule {
  const rules = [...text.split('\n'), 'templates/.?*']
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map(parseRule);
  return (path, isDirectory) => rules.some((rule) => rule(path, isDirectory));
}

/** A rule that starts with `!` ignores everything that it does not match. */
function parseRule(line: string): IgnoreRule {
  if (line.includes('**')) throw new ChartError('double-star (**) syntax is not supported');
  const pattern = line.replace(/^!/, '').replace(/\/$/, '');
  const glob = compileGlob(pattern.replace(/^\//, ''));
  if (glob === undefined) throw new ChartError('syntax error in pattern');
  return (path, isDirectory) => {
    const name = pattern.includes('/') ? path : path.slice(path.lastIndexOf('/') + 1);
    const matches = (isDirectory || !line.endsWith('/')) && glob.test(name);
    return matches !== line.startsWith('!');
  };
}

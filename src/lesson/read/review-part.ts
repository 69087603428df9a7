/** Parses the keys by which a goal takes part in the review of a repair. */
import type { Goal } from '../lesson.ts';
import {
  type ForbiddenEffects,
  type ObjectRule,
  objectRules,
  safeguardRules,
} from '../review/review.ts';
import type { YamlPart } from './yaml-part.ts';

export function readAbout({
  about,
  forbid,
}: Partial<Record<'about' | 'forbid', YamlPart>>): Pick<Goal, 'about'> {
  const text = about?.text() ?? (forbid && 'side-effects');
  if (text === 'cause' || text === 'side-effects') return { about: text };
  about?.report('about must be cause or side-effects');
  return {};
}

/** Parses `[safeguards, program, except probe Deployment/web]`. */
export function readForbidden(part: YamlPart): ForbiddenEffects {
  const rules: ObjectRule[] = [];
  const except: string[] = [];
  for (const item of part.items()) {
    const [first = '', ...rest] = item.text().split(/\s+/);
    if (first === 'except') except.push(readException(item, rest.join(' ')));
    else if (item.text() === 'safeguards') rules.push(...safeguardRules);
    else rules.push(...readRule(item, item.text()));
  }
  if (rules.length === 0) part.report('forbid needs at least one side effect');
  return { rules: [...new Set(rules)], except };
}

/** Parses `RULE [SUBJECT [DETAIL]]`, where the rule may be `*`. */
export function readException(part: YamlPart, text = part.text()): string {
  const [rule = ''] = text.split(' ');
  if (rule !== '*') readRule(part, rule);
  return text;
}

function readRule(part: YamlPart, name: string): ObjectRule[] {
  const found = objectRules.filter((rule) => rule === name);
  if (found.length === 0)
    part.report(`unknown side effect "${name}"; available: ${objectRules.join(', ')}`);
  return found;
}

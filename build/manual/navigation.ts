/** Reads the manual's navigation from the table "Documentation" of a README. */
import { plainText, type Source, targetOf } from './sources.ts';

export interface NavigationGroup {
  readonly title: string;
  readonly links: { readonly name: string; readonly label: string }[];
}

const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Returns a group for each row of the README's last table. */
export function navigationOf(
  { file, tokens }: Source,
  sources: ReadonlyMap<string, Source>,
): NavigationGroup[] {
  const last = (wanted: string): number => tokens.findLastIndex(({ type }) => type === wanted);
  const body = tokens.slice(last('tbody_open'), last('tbody_close'));
  const groups: NavigationGroup[] = [];
  for (const [index, { children }] of body.entries()) {
    if (!children) continue;
    if (body[index - 2]?.type === 'tr_open')
      groups.push({ title: capitalize(plainText(children)), links: [] });
    for (const [start, token] of children.entries()) {
      const target = sources.get(targetOf(token, file)?.file ?? '');
      if (!target) continue;
      const end = children.findIndex(({ type }, at) => at > start && type === 'link_close');
      const label = capitalize(plainText(children.slice(start, end)));
      groups.at(-1)?.links.push({ name: target.name, label });
    }
  }
  return groups;
}

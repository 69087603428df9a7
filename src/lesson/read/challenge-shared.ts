/**
 * Parses `challenges/shared.yaml`: templates for objects and goals with placeholders (`<of>`) that each
 * challenge fills in, and explanations of why common repairs do not work.
 */
import { suggestName, type Problems } from './problems.ts';
import { openText, type ReadFile } from './text.ts';
import { parseYamlFile, type YamlPart } from './yaml-part.ts';

const file = 'challenges/shared.yaml';
const placeholder = /<([a-z]+)>/g;

export class SharedTemplates {
  /** The explanation for each wrong repair, by name. */
  readonly advice: ReadonlyMap<string, YamlPart>;
  private readonly parts: Readonly<Record<'objects' | 'goals', ReadonlyMap<string, YamlPart>>>;

  constructor(read: ReadFile, problems: Problems) {
    // An author's own challenges may use no templates.
    const text =
      (read(file) && openText(read, file, problems)) ?? '{objects: {}, goals: {}, advice: {}}';
    const whole = parseYamlFile(file, text, problems).fields(['objects', 'goals', 'advice']);
    this.parts = {
      objects: new Map(whole.objects.entries()),
      goals: new Map(whole.goals.entries()),
    };
    this.advice = new Map(whole.advice.entries());
  }

  /**
   * Instantiates a template.
   * @param part `NAME: {of: web}`, as written in a challenge.
   * @returns the template's name, and its value with the placeholders filled in.
   */
  instantiate(what: 'objects' | 'goals', part: YamlPart): { name: string; value: unknown } {
    const [[name, given] = ['', part]] = part.entries();
    const found = this.parts[what].get(name);
    if (found === undefined) {
      const known = [...this.parts[what].keys()];
      const hint = suggestName(name, known) || `; available: ${known.join(', ')}`;
      part.report(`shared.yaml has no ${what.slice(0, -1)} "${name}"${hint}`);
      return { name, value: {} };
    }
    const values = new Map(given.entries().map(([key, value]) => [key, value.text()]));
    const used = new Set<string>();
    const value = fillPlaceholders(found.data(), (key) => {
      used.add(key);
      return values.get(key);
    });
    const needed = [...used].filter((key) => !values.has(key));
    const surplus = [...values.keys()].filter((key) => !used.has(key));
    if (needed.length > 0) part.report(`"${name}" needs ${needed.join(' and ')}`);
    if (surplus.length > 0) part.report(`"${name}" does not accept ${surplus.join(' or ')}`);
    return { name, value };
  }
}

function fillPlaceholders(value: unknown, valueOf: (key: string) => string | undefined): unknown {
  if (typeof value === 'string') {
    return value.replaceAll(placeholder, (whole, key: string) => valueOf(key) ?? whole);
  }
  if (Array.isArray(value)) return value.map((item) => fillPlaceholders(item, valueOf));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inside]) => [key, fillPlaceholders(inside, valueOf)]),
  );
}

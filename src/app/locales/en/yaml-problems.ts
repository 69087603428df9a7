/** The explanations of errors in YAML and manifests. Backquotes mark code. */
import type { FieldParent, WantedValue, YamlCauses } from '../../../worker/protocol.ts';

const where = ({ field, isItem }: FieldParent): string =>
  field === '' ? 'at the top level' : `${isItem ? 'in an item of' : 'under'} \`${field}\``;

const signs: Record<string, string> = {
  ':': 'colon',
  ',': 'comma',
  '.': 'dot',
  '-': 'dash',
  '"': 'quote',
  "'": 'quote',
};

const spaces = (count: number): string => (count === 1 ? '1 space' : `${count} spaces`);

const needs = (example: string): Record<WantedValue, string> => ({
  string:
    'needs a single value, not a list or fields. Put text with a colon or brackets in quotes.',
  number: 'needs a whole number, without a unit.',
  boolean: 'must be `true` or `false`.',
  map: `needs fields, not a single value. Write each on its own line, such as \`${example}\`.`,
  list: `is a list. Write each item on its own line below it, such as \`${example}\`.`,
});

export const messages: { [Key in keyof YamlCauses]: (cause: YamlCauses[Key]) => string } = {
  character: ({ found, wanted }) =>
    `\`${found}\` is a full-width or typographic ${signs[wanted] ?? 'character'}. Write a plain \`${wanted}\` here.`,
  unusualSpace: () =>
    'This line has a full-width, no-break or invisible space. YAML needs ordinary spaces.',
  tab: () => 'This line is indented with a tab. YAML allows only spaces.',
  codeFence: () => 'This line marks a code block in Markdown, and is not YAML. Delete it.',
  shellLine: () =>
    'This line is part of a shell command, and is not YAML. Commands go into the console.',
  prompt: ({ found }) =>
    `The \`${found}\` at the start is a shell prompt that was copied with the text. Delete it.`,
  spaceAfterColon: ({ wanted }) => `A space must follow the colon: \`${wanted}\`.`,
  spaceAfterDash: ({ wanted }) => `A list item starts with a dash and a space: \`${wanted}\`.`,
  missingColon: ({ wanted }) => `The colon after the field name is missing. Write \`${wanted}\`.`,
  notColon: ({ found, wanted }) =>
    `YAML uses a colon and a space, not \`${found}\`. Write \`${wanted}\`.`,
  notField: ({ found }) =>
    `\`${found}\` is not in the form \`key: value\`. If it is a comment, start it with \`#\`.`,
  unclosed: ({ found, wanted }) =>
    `A \`${found}\` on this line is never closed. Add the closing \`${wanted}\`.`,
  needsQuotes: ({ found, wanted }) =>
    `A value that starts with \`${found}\` needs quotes: \`${wanted}\`.`,
  secondColon: ({ field }) =>
    `YAML reads the second colon as another field. Give each field its own line. If the colon is part of the value of \`${field}\`, remove the space after it, or put the value in quotes.`,
  valueAndFields: ({ field, found }) =>
    `\`${field}\` holds the lines below it, so \`${found}\` cannot follow its colon.`,
  missingSeparator: () => 'A second manifest starts here. Put a line with `---` before it.',
  badSeparator: () => 'The line between two manifests must be exactly `---`, with no indentation.',
  indentation: ({ field, found, wanted, parent }) =>
    `\`${field}\` belongs ${where(parent)}. Indent it by ${spaces(wanted)}, not ${found}.`,
  misaligned: () =>
    'The indentation here does not fit the lines around it. Fields of the same level must start in the same column.',
  missingDash: ({ field }) =>
    `\`${field}\` is a list. Start each of its items with \`-\` and a space.`,
  dashInMap: ({ field }) => `\`${field}\` is not a list. Write its fields without \`-\`.`,
  dashInItem: ({ field }) =>
    `A dash starts a new list item, but \`${field}\` belongs with the fields beside it. Remove the dash.`,
  duplicate: ({ field, firstLine, isInItem }) =>
    `\`${field}\` is already set on line ${firstLine}, and only the last one counts. ${isInItem ? 'Remove one, or start a new item with `-`.' : 'Keep only one.'}`,
  misspelt: ({ found, wanted }) => `\`${found}\` is not known here. Did you mean \`${wanted}\`?`,
  wrongCase: ({ found, wanted }) =>
    `Upper and lower case matter. Write \`${wanted}\`, not \`${found}\`.`,
  misplaced: ({ field, parent, path, beside }) =>
    `\`${field}\` is not a field at this level. It belongs ${beside ? `further out, indented like \`${beside}\`` : where(parent)}: \`${path}\`.`,
  missingParent: ({ field, name }) => `The line \`${name}:\` is missing above \`${field}\`.`,
  extraLevel: ({ field, parent }) =>
    `This kind has no \`${field}\` here. Delete this line, and write its content directly ${where(parent)}.`,
  resourceLevel: ({ field }) =>
    `\`${field}\` belongs one level deeper, under \`requests\`${field === 'storage' ? '' : ' or `limits`'}.`,
  envItem: () => 'Each variable in `env` takes two lines: `- name: …`, and below it `value: …`.',
  blockText: ({ field, wanted }) =>
    `The text of \`${field}\` must be indented more than its name. Indent its lines by ${spaces(wanted)}.`,
  unknownField: ({ field, path }) =>
    `\`${field}\` is not a field at this level. \`kubectl explain ${path}\` lists the fields.`,
  placeholder: () => '`___` is a gap. Replace it with what belongs there.',
  tooNew: ({ found, added, release }) =>
    `\`${found}\` needs Kubernetes ${added} or later. This cluster runs ${release}.`,
  removedField: ({ field, last, release }) =>
    `\`${field}\` was removed after Kubernetes ${last}. This cluster runs ${release}.`,
  featureGate: ({ field, gate }) =>
    `\`${field}\` needs the feature gate \`${gate}\`, which is off in this cluster.`,
  unknownKind: ({ found }) =>
    `\`${found}\` is not a built-in kind. \`kubectl api-resources\` lists each kind with its \`apiVersion\`.`,
  apiVersion: ({ kind, found, wanted }) =>
    `The kind ${kind} needs \`apiVersion: ${wanted}\`, not \`${found}\`.`,
  unknownValue: ({ field, found, values }) =>
    `\`${field}\` cannot be \`${found}\`. Use one of \`${values.join('`, `')}\`.`,
  unquoted: ({ field, found, readAs }) =>
    `\`${field}\` needs a string, but YAML reads \`${found}\` as a ${readAs}. Put it in quotes: \`"${found}"\`.`,
  quoted: ({ field, wanted, type }) =>
    `\`${field}\` needs a ${type} here, but quotes make it a string. Write \`${wanted}\` without quotes.`,
  wrongType: ({ parent, type, example }) =>
    `${parent.isItem ? 'An item of ' : ''}\`${parent.field}\` ${needs(example)[type]}`,
  quantity: ({ field, found }) =>
    `\`${found}\` is not a valid quantity for \`${field}\`. Write it like ${field.endsWith('cpu') ? '`500m` or `2`' : '`128Mi` or `1Gi`'}.`,
  missingField: ({ field, parent }) =>
    `The required field \`${field}\` is missing or empty ${where(parent)}.`,
  controlCharacters: () =>
    'This line has control characters, which YAML does not allow. The file must be plain text in UTF-8.',
  unreadable: ({ detail }) =>
    `YAML cannot be read near this line. Check the indentation, quotes and commas. The parser says: \`${detail}\`.`,
};

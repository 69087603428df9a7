/** Formats the declarations of settings for `docs/simplified.md`. */
import { parseSettingList } from '../../src/lib/settings.ts';
import { type FoundDeclaration, declarations } from './declarations.ts';

const settingsIntroduction = `## Settings

A setting that the real program rejects fails here in the same way. Those in this list work. Any other valid
setting has no effect unless it keeps its default. The program then says so once in its log, or in an Event with
the reason \`NotSimulated\`, and the side panel lists the setting:

\`\`\`text
Kubarium does not simulate the setting mode=ipvs of kube-proxy. It has no effect here.
\`\`\`
`;

const commandsIntroduction = `## Command options

These options work. Any other option of the real command gives the note above, or is refused with "… is not
simulated in Kubarium" if ignoring it would give a wrong result. If it can do its
job without the option, as with \`ssh -v\`, it runs and prints a note instead.
`;

/** Values that only mean "not set". */
const unset = /^(|0|0s|\[\]|\{\})$/;

/** Returns the simulated names. One that is fixed at its default is left out. */
function simulatedNames({ simulated, kind, prefix }: FoundDeclaration): string[] {
  return [...parseSettingList(simulated)].flatMap(([name, { values }]) => {
    const dashes = kind !== 'flag' || name.startsWith('-') ? '' : (prefix ?? '--');
    const choices = values?.filter((value) => !unset.test(value));
    if (name === '' || (choices !== undefined && choices.length < 2)) return [];
    return `${dashes}${name}${choices === undefined ? '' : `=${choices.join('|')}`}`;
  });
}

function settingsItem(declaration: FoundDeclaration): string {
  const { program, kind, source } = declaration;
  const names = simulatedNames(declaration).toSorted();
  const where = source === undefined ? '' : ` (${source})`;
  return `- **${program}**, ${kind}s${where}: ${names.length === 0 ? 'only the defaults' : `\`${names.join(' ')}\``}\n`;
}

function commandItem(declaration: FoundDeclaration): string {
  const names = simulatedNames(declaration);
  return names.length === 0 ? '' : `- **${declaration.program}** \`${names.join(' ')}\`\n`;
}

/** kubectl declares only the flags that it refuses. */
function refusedItem({ program, simulated }: FoundDeclaration): string {
  const flags = [...parseSettingList(simulated)].map(([name, { values }]) =>
    values?.[0] === 'true' ? `--${name}=false` : `--${name}`,
  );
  return `- **${program}** refuses only \`${flags.join(' ')}\`\n`;
}

export function settingsSections(): string[] {
  const key = ({ program }: FoundDeclaration) => program.toLowerCase().replace(/^the images? /, '');
  const sorted = declarations.toSorted((a, b) => Number(key(a) > key(b)) - Number(key(a) < key(b)));
  const isCommand = ({ name }: FoundDeclaration) => name === 'commandSettings';
  const isKubectl = ({ name }: FoundDeclaration) => name === 'restrictedFlags';
  return [
    settingsIntroduction,
    sorted
      .filter((one) => !isCommand(one) && !isKubectl(one))
      .map(settingsItem)
      .join(''),
    commandsIntroduction,
    sorted.filter(isCommand).map(commandItem).join('') +
      sorted.filter(isKubectl).map(refusedItem).join(''),
  ];
}

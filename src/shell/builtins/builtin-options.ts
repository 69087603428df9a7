/**
 * The options of the builtins and of the shell itself, so that none is silently ignored.
 *
 * Simplified (Other commands; note ulimit): `ulimit` stores limits, but does not enforce them.
 * Of the `shopt` options, those for interactive use have no effect.
 */
import { noEffectNote } from '../../lib/settings.ts';
import { optionNames } from './option-names.ts';

/** The letters that are accepted, and those that only bash has. A colon marks one with a value. */
function lettersOf(name: string): readonly [simulated: string, others: string] | undefined {
  const table: Readonly<Record<string, readonly [string, string]>> = {
    alias: ['p', ''],
    'bg fg': ['', ''],
    cd: ['LP', 'e@'],
    command: ['vV', 'p'],
    'declare local typeset': ['aAfFgilnprux', 'It'],
    dirs: ['', 'clpv'],
    disown: ['', 'ahr'],
    exec: ['', 'acl'],
    export: ['fnp', ''],
    hash: ['r', 'dlpt'],
    history: ['acnrw', 'dps'],
    jobs: ['lpr', 'nsx'],
    'mapfile readarray': ['d:n:s:t', 'cCOu'],
    'popd pushd': ['', 'n'],
    pwd: ['LP', ''],
    read: ['a:d:en:N:p:rst:u:', 'i'],
    readonly: ['aAp', 'f'],
    set: ['abBCeEfhHmno:Tuvx', 'kpPt'],
    sh: ['abBcCeEfhHilmno:sTuvx', 'DkOpPrt'],
    shopt: ['qsu', 'op'],
    trap: ['p', 'l'],
    type: ['apPt', 'f'],
    ulimit: ['cdfHlmnsStuv', 'abeikpPqrRTx'],
    umask: ['S', 'p'],
    unalias: ['a', ''],
    unset: ['fv', 'n'],
    wait: ['n', 'fp'],
  };
  return Object.entries(table).find(([names]) => names.split(' ').includes(name))?.[1];
}

/** Returns the error for the first option that is invalid or not simulated. `sh` is the shell. */
export function builtinOptionError(name: string, args: readonly string[]): string | undefined {
  const [simulated, others] = lettersOf(name) ?? [];
  if (simulated === undefined || others === undefined) return undefined;
  const refusal = (option: string) => `${option} is not simulated in Kubarium`;
  for (let at = 0; /^-(?!-$)./.test(args[at] ?? ''); at++) {
    const word = args[at] as string;
    if (name === 'sh' && /^--(login|noediting|noprofile|norc)$/.test(word)) continue;
    if (
      word === '--help' ||
      (name === 'sh' && /^--(debug|dump|init-file|posix|pretty|rcfile|restricted|ver)/.test(word))
    )
      return refusal(word);
    if (word.startsWith('--')) return `${name === 'sh' ? word : '--'}: invalid option`;
    for (const [index, letter] of [...word.slice(1)].entries()) {
      if (others.includes(letter)) return refusal(`-${letter}`);
      if (letter === ':' || !simulated.includes(letter)) return `-${letter}: invalid option`;
      if (!simulated.includes(`${letter}:`)) continue;
      const value = word.slice(index + 2) || args[++at];
      if (letter === 'o' && /^(keyword|onecmd|physical|privileged)$/.test(value ?? ''))
        return refusal(`-o ${value}`);
      if (
        letter === 'o' &&
        index + 2 === word.length &&
        !optionNames().includes(value ?? 'errexit')
      )
        return `${value}: invalid option name`;
      break;
    }
  }
  return undefined;
}

/** Returns the note for an option that is not simulated, but that the builtin runs without. */
export function builtinOptionNote([name, first = '', second]: readonly string[]):
  | string
  | undefined {
  if (name === 'set' && first === '-o' && second === 'vi')
    return noEffectNote('flag', '-o vi', name);
  if (name !== 'history' && name !== 'type') return undefined;
  const [letter] = /(?<=^-\w*)[anrw]/.exec(first) ?? [];
  return letter && noEffectNote('flag', `-${letter}`, name);
}

/** Returns the error for a `shopt` option that bash does not have, or that would change scripts. */
export function shoptNameError(name: string): string | undefined {
  const accepted =
    /^(dotglob|extglob|failglob|globstar|inherit_errexit|nocase(glob|match)|nullglob|expand_aliases|(cd|dir)spell|check(hash|jobs|winsize)|cmdhist|complete_fullquote|direxpand|extquote|force_fignore|glob(asciiranges|skipdots)|hist(append|reedit|verify)|hostcomplete|interactive_comments|lithist|login_shell|mailwarn|no_empty_cmd_completion|progcomp(_alias)?|promptvars|sourcepath)$/;
  if (accepted.test(name)) return undefined;
  const others =
    /^(assoc_expand_once|autocd|cdable_vars|compat\d\d|execfail|extdebug|gnu_errfmt|huponexit|lastpipe|localvar_(inherit|unset)|noexpand_translation|patsub_replacement|restricted_shell|shift_verbose|varredir_close|xpg_echo)$/;
  return others.test(name)
    ? `${name} is not simulated in Kubarium`
    : `${name}: invalid shell option name`;
}

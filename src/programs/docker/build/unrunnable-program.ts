/** Finds the program of a built image that the real Docker could start, and Kubarium cannot. */
import {
  isBuildToolWrapper,
  isCompiledProgram,
  programIn,
} from '../../../host/files/executable.ts';
import { type Files, normalizePath } from '../../../host/files/files.ts';
import { leftOutNote } from '../../../host/notes/left-out-packages.ts';
import { defaultPath } from '../../../host/processes/login.ts';
import type { Machine } from '../../../host/machine.ts';
import { containerPrograms } from '../../../host/runtime/added-commands.ts';
import type { Programs } from '../../../host/runtime/executables.ts';
import type { Image } from '../../../host/runtime/image.ts';
import { objectIn, textIn, tryJson } from '../../../host/runtime/distribution/json-fields.ts';
import { isUnsimulated } from '../../../host/notes/unsimulated.ts';
import { isSimulatedPython } from '../../../images/python/run.ts';
import type { StepScope } from './build-session.ts';

/** The words before a command, and the shell's own commands. */
const prefixWord = /^(\w+=.*|exec|env|nohup|then|do|else|[{!]|(.*\/)?(tini|dumb-init)|--)$/;
const shellWord =
  /^(#.*|[^\w./].*|\.|case|cd|done|elif|esac|eval|exit|export|fi|for|function|if|local|read|return|set|shift|source|trap|ulimit|umask|unset|until|wait|while)$/;
const maxDepth = 4;

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Splits a script roughly into its commands. */
const commandsIn = (script: string): string[][] =>
  script
    .replaceAll('\\\n', ' ')
    .replaceAll(/<<-?\s*["']?(\w+)[^]*?^\s*\1$/gm, '')
    .replaceAll(/(^|\s)#.*|"[^"\n]*[;&|][^"\n]*"|'[^'\n]*[;&|][^'\n]*'/g, ' ')
    .split(/[;|\n]|(?<!>)&/)
    .map((command) => command.replaceAll(/["']/g, '').trim().split(/\s+/));

class ProgramCheck {
  private readonly machine: Machine;
  private readonly image: Image;
  private readonly files: Files;
  private readonly programs: Programs;
  /** The shell functions that its scripts define. */
  private readonly functions = new Set<string>();

  /** Whether the build has left out packages or downloads, which may have a missing program. */
  private readonly hasLimits: boolean;

  constructor(stage: StepScope) {
    this.machine = stage.session.process.machine;
    this.image = stage.image;
    this.files = stage.createFiles();
    this.programs = containerPrograms(this.image, this.machine);
    this.hasLimits = stage.limits.size > 0;
  }

  private pathOf(name: string): string {
    return normalizePath(name, this.image.workingDir);
  }

  private locate(name: string): string | undefined {
    const folders = `${this.image.env['PATH'] ?? defaultPath}:node_modules/.bin`.split(':');
    return (name.includes('/') ? [name] : folders.map((folder) => `${folder}/${name}`))
      .map((path) => this.pathOf(path))
      .find((path) => path in this.programs || this.files.stat(path)?.type === 'file');
  }

  private inScript(script: string, depth: number): string | undefined {
    const functions = [...script.matchAll(/^\s*(?:function +([\w-]+)|([\w-]+) *\(\))/gm)];
    for (const [, name, other] of functions) this.functions.add(name ?? other ?? '');
    for (const words of commandsIn(script)) {
      const found = this.inCommand(words, depth + 1);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** Returns the name of what cannot run in a command. */
  inCommand(all: readonly string[], depth = 0): string | undefined {
    const start = all.findIndex((word) => !prefixWord.test(word));
    const [name = '', ...args] = start < 0 ? [] : all.slice(start);
    if (name === '' || shellWord.test(name) || /[=()]/.test(name) || depth > maxDepth)
      return undefined;
    if (this.functions.has(name)) return undefined;
    const { files } = this;
    const path = this.locate(name);
    if (path === undefined) {
      const isLimit =
        this.hasLimits || (leftOutNote(files, name, true) ?? isUnsimulated(files, name, true));
      return isLimit && !/\.(sh|py|js)$/.test(name) ? name : undefined;
    }
    const text = files.read(path) ?? '';
    const key = programIn(text);
    if (path in this.programs || this.machine.programs.has(key ?? ''))
      return this.inArguments(baseName(name), args, depth);
    if (key !== undefined || isCompiledProgram(text) || isBuildToolWrapper(path)) return name;
    const interpreter = /^#![ \t]*(?:\S*\/env +)?(\S+)/.exec(text)?.[1] ?? 'sh';
    return this.inCommand([baseName(interpreter), path], depth + 1);
  }

  /** Looks at what a simulated program is asked to run. */
  private inArguments(name: string, args: readonly string[], depth: number): string | undefined {
    const [first = '', second = ''] = args.filter((word) => !word.startsWith('-'));
    const hasOption = (letter: string) =>
      args.some((word) => /^-\w+$/.test(word) && word.endsWith(letter));
    const script = (): string | undefined =>
      hasOption('c') ? first : this.files.read(this.pathOf(first));
    if (/^(ba|a|da)?sh$/.test(name)) return this.inScript(script() ?? '', depth);
    if (/^python3?$/.test(name)) {
      if (hasOption('m')) return first === 'http.server' ? undefined : `${name} -m ${first}`;
      // A script in a command line has lost its quotes.
      if (hasOption('c') && depth > 0) return undefined;
      return isSimulatedPython(script() ?? '') ? undefined : `${name} ${first}`;
    }
    if (name === 'npm') {
      const { scripts } = objectIn(tryJson(this.files.read(this.pathOf('package.json')) ?? ''));
      return this.inScript(textIn(objectIn(scripts)[first === 'run' ? second : first]), depth);
    }
    if (name === 'yarn' || name === 'npx') return name;
    if (name !== 'catalina.sh') return undefined;
    const applications = this.files.list(`${this.image.env['CATALINA_HOME']}/webapps`);
    return applications?.find((application) => application.endsWith('.war'));
  }
}

/** Returns the name of the program that keeps an image's command from running here, if there is one. */
export function findUnrunnableProgram(stage: StepScope): string | undefined {
  const check = new ProgramCheck(stage);
  const { entrypoint, command } = stage.image;
  const found = check.inCommand([...entrypoint, ...command]);
  // An entry point script usually ends by starting its arguments.
  const isWrapper = /\.sh$|entry-?point/.test(entrypoint.at(-1) ?? '');
  return found ?? (isWrapper ? check.inCommand(command) : undefined);
}

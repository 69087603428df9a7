/** Translates an input of one branch for another. Both runs must be just before its time. */
import { editorOf, openEditors, type Process } from '../../host/index.ts';
import { isList, isObject, type Json } from '../../lib/json.ts';
import { readYaml, YamlError } from '../../lib/yaml/index.ts';
import { yamlText } from '../../lib/yaml/print.ts';
import { typedWords, wordPattern } from '../../session/migration/typed-words.ts';
import type { Fault, Input } from '../../world/inputs/input.ts';
import type { BranchRun } from './branch-run.ts';
import type { InputObstacle } from './comparison.ts';
import { GeneratedNames } from './generated-names.ts';
import { withoutGeneratedWords } from './pair-inputs.ts';

/** With both fields, the input is entered although its target is gone: it may have others. */
interface Translation {
  readonly input?: Input;
  readonly obstacle?: InputObstacle;
}

export const isKubectlEdit = (path: string): boolean => path.startsWith('/tmp/kubectl-edit-');

export class InputTranslator {
  private readonly source: BranchRun;
  private readonly target: BranchRun;
  private readonly names: GeneratedNames;

  constructor(source: BranchRun, target: BranchRun) {
    this.source = source;
    this.target = target;
    this.names = new GeneratedNames(source.engine.observer.cluster, target.engine.observer.cluster);
  }

  translate(input: Input): Translation {
    if (this.target.engine.lesson?.allows(input) === false)
      return { obstacle: { is: 'forbidden' } };
    switch (input.type) {
      case 'line':
        return this.translateLine(input);
      case 'interrupt':
      case 'end-of-file':
        return 'hangsUp' in input || this.hasSameReader(input.terminal)
          ? { input }
          : { obstacle: { is: 'not-needed' } };
      case 'visit':
        return this.replaceNames(input, input.url, (url) => ({ ...input, url }));
      case 'script':
        return this.replaceNames(input, input.script, (script) => ({ ...input, script }));
      case 'edited':
        return this.translateEdit(input);
      case 'fault':
        return this.translateFault(input.fault);
      default:
        return { input };
    }
  }

  private translateLine(input: Input & { readonly type: 'line' }): Translation {
    const { terminal } = input;
    const { source, target } = this;
    if (target.engine.lesson?.forbiddenCommandIn(input.text) !== undefined)
      return { obstacle: { is: 'forbidden' } };
    const wasTypedAhead =
      this.hasSameCommand(terminal) &&
      source.commands.latestIn(terminal)?.isRemote === false &&
      target.commands.latestIn(terminal)?.end?.status === 0;
    // A line for ssh or a container must never run on the laptop instead.
    if (!source.isAtPrompt(terminal) && !this.hasSameReader(terminal) && !wasTypedAhead)
      return { obstacle: { is: 'program-gone', program: commandIn(source, terminal) } };
    return this.replaceNames(input, input.text, (text) => ({ ...input, text }));
  }

  /** Whether a terminal is at its prompt on both branches, or runs the same command on both. */
  private hasSameReader(terminal: string): boolean {
    const isAtPrompt = this.source.isAtPrompt(terminal);
    if (isAtPrompt !== this.target.isAtPrompt(terminal)) return false;
    return isAtPrompt || this.hasSameCommand(terminal);
  }

  private hasSameCommand(terminal: string): boolean {
    const keyIn = (run: BranchRun): string => withoutGeneratedWords(commandIn(run, terminal));
    return keyIn(this.source) === keyIn(this.target);
  }

  private replaceNames(input: Input, text: string, build: (text: string) => Input): Translation {
    const words = new Map(typedWords(input).map((word) => [word, this.names.translate(word)]));
    const target = [...words.keys()].find((word) => words.get(word) === undefined);
    return {
      input: build(text.replace(wordPattern, (word) => words.get(word) ?? word)),
      ...(target !== undefined && { obstacle: { is: 'target-gone', target } }),
    };
  }

  private translateFault(fault: Fault): Translation {
    const input = { type: 'fault', fault } as const;
    if ('pod' in fault) {
      const pod = this.names.translate(fault.pod);
      if (pod === undefined) return { input, obstacle: { is: 'target-gone', target: fault.pod } };
      return { input: { ...input, fault: { ...fault, pod } } };
    }
    if (fault.do !== 'kill-process') return { input };
    const processesIn = ({ engine }: BranchRun): Process[] => [
      ...(engine.machines.get(fault.machine)?.processes.values() ?? []),
    ];
    const name = processesIn(this.source).find(({ pid }) => pid === fault.pid)?.args[0];
    const alike = processesIn(this.target).filter(
      ({ args, isRunning }) => isRunning && args[0] === name,
    );
    const match = alike.length === 1 ? alike[0] : alike.find(({ pid }) => pid === fault.pid);
    return match === undefined
      ? { obstacle: { is: 'target-gone', target: name ?? `PID ${fault.pid}` } }
      : { input: { ...input, fault: { ...fault, pid: match.pid } } };
  }

  private translateEdit(input: Input & { readonly type: 'edited' }): Translation {
    const isTemporary = isKubectlEdit(input.path);
    const machine = this.target.engine.machines.get(input.machine);
    const editor =
      machine &&
      (editorOf(machine, input.path, input.pid) ??
        [...openEditors(machine)].findLast(({ path }) => isTemporary && isKubectlEdit(path)));
    if (machine === undefined || editor === undefined)
      return {
        obstacle: { is: 'program-gone', program: isTemporary ? 'kubectl edit' : input.path },
      };
    const { path, pid } = editor;
    if (!isTemporary || input.text === undefined) return { input: { ...input, path, pid } };
    const opened = this.source.engine.machines.get(input.machine)?.files.read(input.path);
    const text = repeatEdit(opened ?? '', input.text, machine.files.read(path) ?? '');
    return { input: { ...input, path, pid, text } };
  }
}

const commandIn = ({ engine }: BranchRun, terminal: string): string =>
  engine.observer.terminals.find(terminal)?.command ?? '';

/** Applies the changes from `opened` to `saved` to the current manifest. Invalid YAML stays invalid. */
function repeatEdit(opened: string, saved: string, current: string): string {
  if (saved === opened) return current;
  try {
    const merged = mergeChanges(readYaml(opened), readYaml(saved), readYaml(current));
    return isObject(merged) ? yamlText(merged) : saved;
  } catch (error) {
    if (error instanceof YamlError) return saved;
    throw error;
  }
}

function mergeChanges(opened?: Json, saved?: Json, current?: Json): Json | undefined {
  if (JSON.stringify(opened) === JSON.stringify(saved)) return current;
  if (isObject(opened) && isObject(saved) && isObject(current)) {
    const entries = Object.keys({ ...current, ...saved }).map(
      (key) => [key, mergeChanges(opened[key], saved[key], current[key])] as const,
    );
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  }
  if (!isList(opened) || !isList(saved) || !isList(current)) return saved;
  if (opened.length !== saved.length || opened.length !== current.length) return saved;
  return saved.map((item, i) => mergeChanges(opened[i], item, current[i]) ?? null);
}

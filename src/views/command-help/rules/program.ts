/** A program that the shell does not find, or cannot run. */
import { nearMiss } from '../../../lib/near-miss.ts';
import { insertBefore, replaceSpan } from '../command-line.ts';
import { type CommandFinding, type Invocation, readPath, respell } from '../invocation.ts';
import { childNamed, isTool, tableOf } from '../tool-tables.ts';
import { isOnLaptop, laptopFacts, runInPod, runOnLaptop, runOnNode } from './machines.ts';

/** Programs that are never offered as a guess. */
const dangerous = /^(rm|rmdir|mv|dd|kill|pkill|killall|reboot|halt|poweroff|shutdown)$/;
const nodePrograms = /^(kubeadm|kubelet|ctr|etcdctl|journalctl)$/;
const laptopPrograms = /^(helm|docker|minikube)$/;
/** Under exam conditions, only the nodes have these programs. */
const examTools = /^(k|kubectl|helm|yq)$/;
const kubectlNames = /^(k|kubectl)$/;
const garbledKubectl = /^[ck]ube(ct?l?|cli)?$/;
const bashNames = /^(\/bin\/)?bash$/;
const shellKeywords = /^(for|case|done|fi|\[\[)$/;
const manifestPath = /\.ya?ml$/;
/** An argument that is often typed without its space, as in `ls-la` and `cd..`. */
const gluedArgument = /^(-\w{1,2}|\.\.)$/;
const windowsCommands = new Map([
  ['cls', 'clear'],
  ['ipconfig', 'ip addr'],
  ['findstr', 'grep'],
]);

export async function checkProgram(invocation: Invocation): Promise<CommandFinding | undefined> {
  const { programWord, shell, last, isCorrected, line } = invocation;
  const { text } = programWord;
  if (!programWord.isLiteral || !(last.hasFailed || isCorrected)) return undefined;
  const isMissing = [`${text}: command not found`, `${text}: not found`, `exec: "${text}"`].some(
    (sign) => last.output.includes(sign),
  );
  if (isMissing && text.includes(' ') && invocation.outer)
    return {
      problem: { is: 'quotedCommand', typed: text },
      corrected: insertBefore(line, programWord, 'sh -c '),
    };
  const isDenied = last.output.includes(`${text}: Permission denied`);
  const mayBeFile = (isMissing || isDenied) && /[./]/.test(text);
  if (mayBeFile && (await readPath(invocation, text))?.text !== undefined) {
    if (manifestPath.test(text))
      return {
        problem: { is: 'manifestAsCommand', path: text },
        corrected: insertBefore(line, programWord, 'kubectl apply -f '),
      };
    if (text.endsWith('.sh'))
      return {
        problem: { is: 'notExecutable', path: text },
        corrected: insertBefore(line, programWord, 'bash '),
      };
  }
  if (shell.isContainer && bashNames.test(text) && isMissing && shell.programs.includes('sh'))
    return {
      problem: { is: 'notInImage', program: text },
      corrected: replaceSpan(line, programWord, 'sh'),
    };
  const isProgramName = !/[/ ]/.test(text) && !shellKeywords.test(text);
  if (!(isMissing || isCorrected) || !isProgramName) return undefined;
  // sudo does not know the shell's aliases.
  if (isMissing && text === 'k' && shell.programs.includes('kubectl'))
    return respell(invocation, 'program', programWord, 'kubectl');
  return shell.programs.includes(text) ? undefined : explainMissing(invocation);
}

async function explainMissing(invocation: Invocation): Promise<CommandFinding | undefined> {
  const { programWord, shell } = invocation;
  const { text } = programWord;
  const laptop = await laptopFacts(invocation, text);
  if (isOnLaptop(invocation)) {
    if (nodePrograms.test(text)) return runOnNode(invocation);
    if (examTools.test(text) && !shell.programs.includes('kubectl')) return runOnNode(invocation);
    const inPod = shell.hasAdvice ? runInPod(invocation) : undefined;
    if (inPod !== undefined) return inPod;
  } else if (laptopPrograms.test(text) || (shell.isContainer && kubectlNames.test(text))) {
    return runOnLaptop(invocation);
  }
  // The shell has said what to do.
  if (shell.hasAdvice) return undefined;
  if (isTool(text) || laptop?.hasAdvice || laptop?.programs.includes(text))
    return shell.isContainer ? { problem: { is: 'notInImage', program: text } } : undefined;
  return guessProgram(invocation);
}

function guessProgram(invocation: Invocation): CommandFinding | undefined {
  const { programWord, words, shell, line } = invocation;
  const { text, from } = programWord;
  const [second, third] = words;
  if (second?.text === '=' && third) {
    const meant = `${text}=${line.slice(third.from, third.to)}`;
    return {
      problem: { is: 'extraSpace', meant },
      corrected: replaceSpan(line, { from, to: third.to }, meant),
    };
  }
  if (second && isTool(text + second.text)) {
    const meant = text + second.text;
    return {
      problem: { is: 'extraSpace', meant },
      corrected: replaceSpan(line, { from, to: second.to }, meant),
    };
  }
  if (second && shell.programs.includes('kubectl') && childNamed(tableOf('kubectl'), text))
    return {
      problem: { is: 'missingWord', word: 'kubectl', before: text },
      corrected: insertBefore(line, programWord, 'kubectl '),
    };
  const glued = shell.programs.find((name) => {
    const rest = text.slice(name.length);
    return (
      text.startsWith(name) &&
      (gluedArgument.test(rest) || (isTool(name) && childNamed(tableOf(name), rest)))
    );
  });
  if (glued !== undefined) {
    const meant = `${glued} ${text.slice(glued.length)}`;
    return {
      problem: { is: 'missingSpace', meant },
      corrected: replaceSpan(line, programWord, meant),
    };
  }
  // A tool that has the next word as a subcommand is the likeliest.
  const tools = [...shell.programs, 'kubectl', 'kubeadm'].filter(
    (name) => isTool(name) && childNamed(tableOf(name), second?.text ?? ''),
  );
  const meant =
    windowsCommands.get(text) ??
    nearMiss(text, tools) ??
    (garbledKubectl.test(text) && tools.includes('kubectl') ? 'kubectl' : undefined) ??
    nearMiss(
      text,
      shell.programs.filter((name) => !dangerous.test(name)),
    );
  return meant === undefined ? undefined : respell(invocation, 'program', programWord, meant);
}

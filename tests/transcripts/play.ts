/**
 * Plays a transcript: a learner's commands and faults, with their output.
 *
 *     # title, or a comment                seed 3            world one-node@latest
 *     $ kubectl get pods                   typed on the laptop; played until the prompt is back
 *     $ kubectl get pods -w  # ^C after 20s
 *     $ kubectl exec -it web -- sh  # stays    is not waited for; the next lines are typed into it
 *     < exit                               a line for the program that runs; `< ^C` is Ctrl-C
 *     control-plane/1$ ls                  typed in a shell of that machine
 *     advance 30s                          lets time pass
 *     fault power-off worker-2             also: fault kill-container web-0 nginx, fault kill-pause web-0
 *     visit localhost:8080                 opens the address in the laptop's browser
 *     ordinary-user worker-1 worker-2      from now on, ssh logs in there as under exam conditions
 *     write broken.yaml                    saves a file in the editor; its lines follow, each with `| `
 *     write https://example.org/a.yaml     the same, as the file that the learner gives for this URL
 *
 * All other lines are output. One second passes before each command, as if it were typed.
 * As in a stored session, a world without a version runs 1.33 with the shared random stream.
 */
import { ordinaryUserSetup } from '../../src/lesson/exam/ordinary-user.ts';
import { durationMs, Player } from '../../src/session/player.ts';

/** The start time of a transcript's cluster: a Monday morning in January 2026. */
const epoch = 1_767_600_000_000;

/**
 * The cluster of a transcript that names no world. With this seed, CoreDNS runs on control-plane and
 * worker-2, so the first Pod goes to worker-1. Many transcripts rely on that.
 */
const defaultCluster = { world: 'three-nodes@latest', seed: 22 };

/** An action line, with the file's lines if it is a `write`. */
export interface TranscriptStep {
  readonly line: string;
  readonly file?: readonly string[];
}

const stepLine =
  /^(< |([a-z0-9-]+\/\d+)?\$ |(advance|seed|visit|world) \S+$|fault [a-z-]+ |ordinary-user |write \S+$)/;

/** Returns a transcript's steps and comments, without the expected output. */
export function stepsOf(text: string): TranscriptStep[] {
  const steps: { line: string; file?: string[] }[] = [];
  let before = '';
  for (const line of text.split('\n')) {
    const file = steps.at(-1)?.file;
    if (file !== undefined && /^\|( |$)/.test(line)) file.push(line.slice(2));
    // Output can start with `#` too, so a comment must follow an empty line or another comment.
    // BuildKit's lines, such as `#1 DONE`, are never comments.
    else if (/^#(?!\d)/.test(line) ? /^(#|$)/.test(before) : stepLine.test(line)) {
      steps.push({ line, ...(line.startsWith('write ') ? { file: [] } : {}) });
    }
    before = line;
  }
  return steps;
}

/** Creates a Player for the world and seed that a transcript names. */
export function playerOf(text: string): Player {
  const steps = stepsOf(text);
  const setting = (name: string) =>
    steps.find(({ line }) => line.startsWith(`${name} `))?.line.slice(name.length + 1);
  const world = setting('world');
  return new Player({
    world: world ?? defaultCluster.world,
    seed: Number(setting('seed') ?? (world === undefined ? defaultCluster.seed : 1)),
    epoch,
  });
}

/** Runs a transcript and returns it with the actual output. */
export function playTranscript(text: string, player = playerOf(text)): string {
  const blocks: string[] = [];
  let isComment = false;
  for (const step of stepsOf(text)) {
    const block = `${step.line}\n${outcome(player, step)}`;
    const joins = isComment && step.line.startsWith('#');
    if (joins) blocks.push(`${blocks.pop() ?? ''}${block}`);
    else blocks.push(block);
    isComment = step.line.startsWith('#');
  }
  return blocks.join('\n');
}

function outcome(player: Player, { line, file }: TranscriptStep): string {
  const [, terminal = 'console', command] = /^(\S+\/\d+)?\$ (.*)$/.exec(line) ?? [];
  if (command !== undefined) return withNewline(player.command(terminal, command));
  if (line.startsWith('< ')) return withNewline(player.answer('console', line.slice(2)));
  const [verb, ...words] = line.split(' ');
  if (verb === 'visit') return withNewline(player.visit(words[0] ?? ''));
  if (verb === 'ordinary-user')
    return withNewline(player.command('setup', ordinaryUserSetup(words).join('; ')));
  if (verb === 'advance') player.advance(durationMs(words[0] ?? ''));
  else if (verb === 'fault') player.fault(words.join(' '));
  else if (verb === 'write') {
    const [target = ''] = words;
    const content = (file ?? []).map((text) => `${text}\n`).join('');
    if (target.includes('://'))
      player.plan({
        at: player.world.now + 1,
        input: { type: 'download', url: target, text: content },
      });
    else player.write(target, content);
    return (file ?? []).map((text) => (text === '' ? '|\n' : `| ${text}\n`)).join('');
  }
  return '';
}

const withNewline = (text: string): string =>
  text === '' || text.endsWith('\n') ? text : `${text}\n`;

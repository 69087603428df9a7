/** Errors of Docker and Podman. */
import { nearMiss } from '../../../lib/near-miss.ts';
import { flagOf } from '../arguments.ts';
import { replaceSpan } from '../command-line.ts';
import {
  checkWord,
  type CommandFinding,
  errorOf,
  type Invocation,
  isConfirmed,
  readPath,
  respell,
  withWords,
} from '../invocation.ts';
import { only } from '../only.ts';

export async function checkBuild(invocation: Invocation): Promise<CommandFinding | undefined> {
  const { verb, args, line } = invocation;
  if (!verb.endsWith('build')) return undefined;
  const [context] = args;
  const tag = flagOf(invocation, 'tag')?.value;
  if (context === undefined) {
    if (!isConfirmed(invocation, 'requires 1 argument')) return undefined;
    if (tag?.text === '.') return { problem: { is: 'missingValue', flag: '-t' } };
    const corrected = tag?.text.endsWith('.')
      ? replaceSpan(line, tag, `${tag.text.slice(0, -1)} .`)
      : withWords(invocation, '.');
    return { problem: { is: 'buildContext' }, corrected };
  }
  if (
    flagOf(invocation, 'file') ||
    !context.isLiteral ||
    context.text === '-' ||
    /\bcd /.test(line) ||
    !isConfirmed(invocation, /failed to read dockerfile|no Containerfile/)
  )
    return undefined;
  const [file, other] = await Promise.all(
    ['Dockerfile', 'Containerfile'].map((name) => readPath(invocation, `${context.text}/${name}`)),
  );
  if (file === undefined || file.exists || other?.exists) return undefined;
  const directory = file.elsewhere?.replace(/\/Dockerfile$/, '');
  return {
    problem: { is: 'noDockerfile', directory: context.text === '.' ? file.cwd : context.text },
    corrected:
      directory && /^[\w.~-]+$/.test(directory) ? replaceSpan(line, context, directory) : undefined,
    next: 'ls',
  };
}

export async function checkImage(invocation: Invocation): Promise<CommandFinding | undefined> {
  const { verb, args, line, program, shell } = invocation;
  const capitalized = [flagOf(invocation, 'tag')?.value, ...args].find((word) =>
    /[A-Z]/.test(word?.text ?? ''),
  );
  if (capitalized?.isLiteral && errorOf(invocation, /must be lowercase/)) {
    const meant = capitalized.text.replace(/^(.*\/)?[^:]*/, (name) => name.toLowerCase());
    return { problem: { is: 'imageCase' }, corrected: replaceSpan(line, capitalized, meant) };
  }
  const [image] = args;
  if (!image?.isLiteral || !/(push|tag|run|rmi|history|save|image \w+)$/.test(verb))
    return undefined;
  const images = shell.images.map((name) =>
    image.text.endsWith(':latest') ? name : name.replace(/:latest$/, ''),
  );
  const isMissing = errorOf(invocation, /No such image|does not exist locally|tag does not exist/);
  if (isMissing || errorOf(invocation, /pull access denied/)) {
    const tagged =
      verb.includes('rm') || images.includes(image.text)
        ? undefined
        : only(images.filter((name) => name.startsWith(`${image.text}:`)));
    if (tagged !== undefined) return respell(invocation, 'image', image, tagged);
    return isMissing || nearMiss(image.text, images)
      ? checkWord(invocation, 'image', image, images, `${program} images`)
      : undefined;
  }
  if (
    !verb.endsWith('push') ||
    !errorOf(invocation, /denied|unauthorized|no basic auth|authentication required/)
  )
    return undefined;
  if (!image.text.includes('/'))
    return { problem: { is: 'pushWithoutAccount', image: image.text } };
  const registry = /^([^/]*[.:][^/]*)\//.exec(image.text)?.[1] ?? 'docker.io';
  const logins = (await readPath(invocation, '~/.docker/config.json'))?.text ?? '';
  if (
    program === 'podman'
      ? !errorOf(invocation, /authentication required/)
      : logins.includes(registry)
  )
    return undefined;
  return { problem: { is: 'notLoggedIn', registry }, next: `${program} login ${registry}` };
}

export function checkEngineContainer(invocation: Invocation): CommandFinding | undefined {
  const { args, rest, program, shell, verb } = invocation;
  const list = `${program} ps -a`;
  const [missing] =
    errorOf(invocation, /(?:No such container: |no container with name or ID ")([\w.-]+)/) ?? [];
  if (missing !== undefined)
    return checkWord(
      invocation,
      'container',
      args.find(({ text }) => text === missing),
      shell.containers,
      list,
    );
  const [name = ''] = errorOf(invocation, /container name "\/?(.*?)" is already in use/) ?? [];
  if (shell.containers.includes(name))
    return { problem: { is: 'containerExists', name }, next: list };
  if (verb.endsWith('rm') && errorOf(invocation, /container is running|as it is running/))
    return { problem: { is: 'containerRuns', program } };
  const [port] = errorOf(invocation, /:(\d+) failed: port is already allocated/) ?? [];
  if (port !== undefined) return { problem: { is: 'portInUse', port }, next: `${program} ps` };
  const flag = rest[0]?.text ?? '';
  const isMisplaced =
    verb.endsWith('run') &&
    /^(-[pdev]|-it|--name|--rm)$/.test(flag) &&
    errorOf(invocation, /exec: "?-|illegal option|invalid option|: -\S+ not found/i);
  return isMisplaced ? { problem: { is: 'flagAfterImage', flag } } : undefined;
}

/** The standard streams. Each is created when the program first uses it. */
import { Readable, Writable } from 'stream';
import { callHost } from '../engine.ts';
import { missingFunctions, notSimulated } from '../errors.ts';
import { Handle, onHostEvent } from '../event-loop.ts';
import { fromHostText, toHostText } from '../globals/buffer.ts';
import { outputStreams, writeOutput } from '../globals/console.ts';

export const terminal = { descriptors: [] as boolean[], columns: 80 };
export const isatty = (descriptor: number): boolean => terminal.descriptors[descriptor] === true;

let input: Readable | undefined;
let wholeInput: Buffer[] | undefined;

function createOutput(fd: number): Writable {
  const stream = new Writable({
    decodeStrings: false,
    write(chunk: string | Buffer, encoding, done) {
      const data =
        typeof chunk === 'string' && encoding !== 'utf8' ? Buffer.from(chunk, encoding) : chunk;
      writeOutput(fd, typeof data === 'string' ? data : toHostText(data));
      done();
    },
  });
  const cursor = missingFunctions('stdout.', 'clearLine cursorTo moveCursor');
  return Object.assign(
    stream,
    { fd },
    isatty(fd) && { isTTY: true, columns: terminal.columns, ...cursor },
  );
}

export const outputStream = (fd: number): unknown => (outputStreams[fd] ??= createOutput(fd));

function createInput(): Readable {
  let reading: Handle | undefined;
  const stream = new Readable({
    highWaterMark: 0,
    read() {
      reading ??= new Handle();
      callHost('readInput');
    },
  });
  onHostEvent('input', (text: string | null) => {
    if (text === '') callHost('readInput');
    else stream.push(text === null ? null : fromHostText(text));
    if (text === null) reading?.close();
  });
  const [ref, unref] = [() => reading?.ref(), () => reading?.unref()];
  stream
    .on('pause', unref)
    .on('close', unref)
    .on('resume', () => stream.isPaused() || ref());
  return Object.assign(
    stream,
    { fd: 0, ref, unref },
    isatty(0) && { isTTY: true, ...missingFunctions('stdin.', 'setRawMode') },
  );
}

export const inputStream = (): Readable => (input ??= createInput());

/** The engine cannot wait inside a call, so a main file with `readFileSync(0)` starts when its input has ended. */
export function prepareInput(source: string, run: () => void): void {
  const isInput = (call: string): boolean =>
    /^\s*(0|.\/dev\/stdin|process\.stdin\.fd)/.test(call.slice(0, 40));
  if (!source.split('readFileSync(').slice(1).some(isInput)) return run();
  wholeInput = [];
  inputStream()
    .on('data', (chunk: Buffer) => wholeInput?.push(chunk))
    .on('end', run);
}

export function takeWholeInput(): Buffer {
  if (wholeInput === undefined)
    throw notSimulated(
      'Reading standard input with fs, except by readFileSync(0) in the main file,',
    );
  return Buffer.concat(wholeInput.splice(0));
}

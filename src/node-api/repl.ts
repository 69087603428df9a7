/**
 * Reads code line by line, and prints each value.
 *
 * Simplified (Node.js): The REPL has no completion, and no commands but `.exit`, `.break` and `.help`.
 */
import { inspect } from 'node-inspect-extracted';
import { readline } from './builtins/readline.ts';
import { notSimulated } from './errors.ts';
import { exposeCommonJs } from './loader/commonjs.ts';
import { runSource, syntaxErrorOf } from './loader/sources.ts';

const file = 'REPL';
const help = '.break   Discard an unfinished expression\n.exit    Leave the REPL';

function printUncaught(error: unknown): void {
  console.log(`Uncaught ${inspect(error).replace(/\n +at .*?(?=( \{)?$)/gm, '')}`);
}

/** Returns code for a promise of the value. A declared variable becomes a global, so that it stays. */
function wrapAwait(code: string): string {
  const expression = code.replace(/^\s*(?:const|let|var)\b([^]*?)[;\s]*$/, 'void ($1)');
  const wrapped = `(async () => (${expression.replace(/[;\s]+$/, '')}\n))()`;
  return syntaxErrorOf(wrapped, file) ? `(async () => {${code}\n})()` : wrapped;
}

/** Returns false if the code is unfinished. */
async function evaluate(code: string): Promise<boolean> {
  const isObject = /^\s*\{[^]*\}\s*$/.test(code) && !syntaxErrorOf(`(${code})`, file);
  const error = isObject ? undefined : syntaxErrorOf(code, file);
  if (error?.message === 'Unexpected end of input') return false;
  try {
    const value =
      error && /\bawait\b/.test(code)
        ? await runSource(wrapAwait(code), file)
        : runSource(isObject ? `(${code})` : code, file);
    Reflect.set(globalThis, '_', value);
    console.log(inspect(value));
  } catch (thrown) {
    printUncaught(thrown);
  }
  return true;
}

async function readCommands(): Promise<void> {
  let code = '';
  let isInterrupted = false;
  process.on('SIGINT', () => {
    if (isInterrupted) process.exit();
    [code, isInterrupted] = ['', true];
    process.stdout.write('(To exit, press Ctrl+C again or Ctrl+D or type .exit)\n> ');
  });
  process.stdout.write('> ');
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const word = line.trim();
    isInterrupted = false;
    if (word === '.exit') break;
    if (word === '.help') console.log(help);
    else if (word === '.break') code = '';
    else if (code === '' && /^\.[a-z]/.test(word)) console.log(notSimulated(word).message);
    else if (word !== '' && (await evaluate((code += `${line}\n`)))) code = '';
    process.stdout.write(code === '' ? '> ' : '... ');
  }
  process.exit();
}

export function startRepl(): void {
  exposeCommonJs(file);
  process.on('uncaughtException', printUncaught);
  console.log(`Welcome to Node.js ${process.version}.\nType ".help" for more information.`);
  void readCommands();
}

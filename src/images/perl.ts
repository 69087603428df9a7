/**
 * Enough of perl for the documentation's Job, `perl -Mbignum=bpi -wle 'print bpi(2000)'`, and for
 * statements that print strings. Anything else is reported as unsupported.
 */
import { type Process, type Program } from '../host/index.ts';
import { defineImage } from './define-image.ts';
import { tagsMatching } from './releases.ts';
import { compute } from '../host/cpu/compute.ts';

const MB = 1_000_000;

/** Returns `count` digits of pi, the last one rounded, by Machin's formula in integers. */
export function piDigits(count: number): string {
  const spare = 10;
  const unit = 10n ** BigInt(count - 1 + spare);
  const arctangent = (inverse: bigint): bigint => {
    let power = unit / inverse;
    let sum = power;
    for (let n = 3n, sign = -1n; power > 0n; n += 2n, sign = -sign) {
      power /= inverse * inverse;
      sum += (sign * power) / n;
    }
    return sum;
  };
  const pi = 4n * (4n * arctangent(5n) - arctangent(239n));
  const half = 10n ** BigInt(spare) / 2n;
  const digits = String((pi + half) / 10n ** BigInt(spare));
  return count === 1 ? digits : `${digits.slice(0, 1)}.${digits.slice(1)}`;
}

interface PerlOptions {
  readonly code: string | undefined;
  /** -l: a newline after each print. */
  readonly endsLines: boolean;
  readonly knowsPi: boolean;
}

/** Parses perl's flags, which may be bundled: `-wle CODE`. */
function parsePerlArguments(args: readonly string[]): PerlOptions {
  let [endsLines, knowsPi] = [false, false];
  for (let at = 1; at < args.length; at++) {
    const word = args[at] ?? '';
    if (/^-M(bignum|Math::BigFloat)=.*\bbpi\b/.test(word)) knowsPi = true;
    else if (/^-[wlne]*e$/.test(word)) {
      endsLines ||= word.includes('l');
      return { code: args[at + 1] ?? '', endsLines, knowsPi };
    } else if (/^-[wl]+$/.test(word)) endsLines ||= word.includes('l');
  }
  return { code: undefined, endsLines, knowsPi };
}

/** The computation time: about 5 s of one core for 2,000 digits. */
const costMs = (digits: number): number => (digits / 2_000) ** 2 * 5_000;
const digitsMax = 20_000;

function* run(process: Process) {
  const { args } = process;
  if (args[1] === '-v' || args[1] === '--version') {
    process.print(
      '\nThis is perl 5, version 34, subversion 0 (v5.34.0) built for x86_64-linux-gnu\n\n',
    );
    return 0;
  }
  const { code, endsLines, knowsPi } = parsePerlArguments(args);
  if (code === undefined) {
    process.printError('This simulated Perl runs no scripts, only -e\n');
    return 2;
  }
  const unclosed = /^\s*print\s*\(?(["'])(?:(?!\1)[^])*$/.exec(code)?.[1];
  if (unclosed !== undefined) {
    const quote = unclosed === '"' ? `'"'` : `"'"`;
    process.printError(`Can't find string terminator ${quote} anywhere before EOF at -e line 1.\n`);
    return 255;
  }
  for (const statement of code
    .split(';')
    .map((part) => part.trim())
    .filter(Boolean)) {
    const [, digits] = /^print\s*\(?\s*bpi\(\s*(\d+)\s*\)\s*\)?$/.exec(statement) ?? [];
    const [, quoted, plain] = /^print\s*\(?\s*(?:"([^"]*)"|'([^']*)')\s*\)?$/.exec(statement) ?? [];
    const text = quoted?.replaceAll('\\n', '\n') ?? plain;
    const count = Math.min(digitsMax, Number(digits ?? 0));
    if (digits !== undefined && knowsPi && count > 0) {
      yield* compute(process, costMs(count));
      process.print(piDigits(count) + (endsLines ? '\n' : ''));
    } else if (text !== undefined) {
      process.print(text + (endsLines ? '\n' : ''));
    } else {
      process.printError(`This simulated Perl does not know: ${statement}\n`);
      return 255;
    }
  }
  return 0;
}

const perlProgram: Program = { name: 'perl', main: run };

export const perl = defineImage({
  repository: 'perl',
  command: ['perl', '-de0'],
  userLand: 'debian',
  sizeBytes: 336 * MB,
  layers: 7,
  memoryBytes: 12 * MB,
  programs: { '/usr/local/bin/perl': perlProgram, '/usr/bin/perl': perlProgram },
  tags: {
    '5.34': {},
    '5.34.0': {},
    '5.34.1': {},
    '5.36': {},
    '5.40': {},
    '5.42': {},
    '5.44': {},
    latest: {},
  },
  unlistedTag: tagsMatching(
    /^(5(\.([23][02468]|4[024])(\.[0-4])?)?|stable)(-slim)?(-threaded)?$|^slim$/,
  ),
});

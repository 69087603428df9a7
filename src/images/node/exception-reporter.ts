/** Reports a program's own files, and the exceptions that it prints. The editor marks their lines. */
import type { Process } from '../../host/index.ts';
import {
  type ProgramExceptionReport,
  type ProgramSourceReport,
  printedException,
  withoutVersionDirectory,
} from '../../lib/formats/node-exception.ts';

const maxFiles = 50;
const maxSourceLength = 200_000;
const maxPrintedLength = 10_000;
/** A program that keeps printing the exception of one line gets a report this often. */
const repeatMs = 1_000;

export class ExceptionReporter {
  private readonly process: Process;
  /** The texts as they were loaded. The files may have changed since. */
  private readonly sources = new Map<string, string>();
  private last = { place: '', at: -Infinity };

  constructor(process: Process) {
    this.process = process;
  }

  noteRead(path: string, source: string): void {
    if (!/\.[cm]?js$/.test(path) || path.includes('/node_modules/')) return;
    const file = withoutVersionDirectory(path);
    const { sources, process } = this;
    if (sources.has(file) || sources.size >= maxFiles || source.length > maxSourceLength) return;
    sources.set(file, source);
    const { name } = process.machine;
    const hostname = process.files.read('/etc/hostname')?.trim() ?? name;
    const runner = hostname === name ? `${name}/${process.pid}` : hostname;
    process.site.report({
      type: 'program-source',
      file,
      source,
      runner,
    } satisfies ProgramSourceReport);
  }

  notePrinted(text: string): void {
    if (this.sources.size === 0 || !text.includes('\n    at ')) return;
    const found = printedException(text.slice(0, maxPrintedLength).split('\n'));
    const source = found && this.sources.get(found.file);
    if (found === undefined || source === undefined) return;
    const { site } = this.process;
    const place = `${found.file}:${found.line}`;
    if (place === this.last.place && site.now < this.last.at + repeatMs) return;
    this.last = { place, at: site.now };
    site.report({ type: 'program-exception', ...found, source } satisfies ProgramExceptionReport);
  }
}

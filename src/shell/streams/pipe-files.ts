/** The files of `<(…)`, `>(…)` and /dev/tcp, which exist while their command runs. */
import { rootIdentity } from '../../host/permissions/identity.ts';
import type { Inbox, Process } from '../../host/index.ts';
import { makePipe, namedPipes } from './streams.ts';

export class PipeFiles {
  private readonly process: Process;
  private readonly open: { close: () => void; reader?: Process | undefined }[] = [];

  constructor(process: Process) {
    this.process = process;
  }

  get count(): number {
    return this.open.length;
  }

  /** Returns a /dev/fd path that holds the text. Linux uses a pipe; here it is a complete file. */
  fileWith(text: string, reader?: Process): string {
    const files = this.process.files.as(rootIdentity);
    files.makeDirectory('/dev/fd');
    const isTaken = (path: string) =>
      files.stat(path) !== undefined || namedPipes(this.process).has(path);
    let number = 63;
    while (isTaken(`/dev/fd/${number}`)) number -= 1;
    const path = `/dev/fd/${number}`;
    files.write(path, text);
    this.open.push({ close: () => this.close(path), reader });
    return path;
  }

  /** Starts a process and returns a /dev/fd path that writes to its standard input. */
  pipeTo(start: (stdin: Inbox<string>) => Process): string {
    const { inbox, sink, closeReader } = makePipe();
    const reader = start(inbox);
    reader.onExit(closeReader);
    const path = this.fileWith('', reader);
    namedPipes(this.process).set(path, sink);
    return path;
  }

  /** Registers a callback to run when the command ends. */
  closeLater(close: () => void): void {
    this.open.push({ close });
  }

  /** Closes all files but the first `count`. Returns the processes that read them. */
  closeFrom(count: number): Process[] {
    return this.open.splice(count).flatMap(({ close, reader }) => {
      close();
      return reader ?? [];
    });
  }

  /** Keeps all files but the first `count` open until the shell exits, for `exec > >(…)`. */
  keepFrom(count: number): void {
    for (const { close } of this.open.splice(count)) this.process.onExit(close);
  }

  private close(path: string): void {
    const pipes = namedPipes(this.process);
    pipes.get(path)?.end();
    pipes.delete(path);
    this.process.files.as(rootIdentity).remove(path);
  }
}

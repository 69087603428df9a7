/** The `node` command. */
import type { Program } from '../../host/index.ts';
import { EventLoop } from './event-loop.ts';

export const nodeProgram = (version: string): Program => ({
  name: 'node',
  *main(process) {
    const loop = new EventLoop(process);
    const code = process.files.read(`${process.cwd}/${process.args[1]}`) ?? process.args[2];
    loop.emit('start', { version, code });
    return yield* loop.run();
  },
});

/** Answers `ssh` on the provider's machine: it closes the connection, and a note says why. */
import { type Program, select } from '../../host/index.ts';
import { showNote } from '../../host/notes/not-simulated.ts';

export const loginRefuser: Program = {
  name: 'sshd',
  *main(process) {
    process.net.listen(process, 22, (connection) => ({
      received() {
        showNote(process, 'managedMachine', { machine: process.machine.name });
        connection.close();
      },
    }));
    for (;;) yield* select([]);
  },
};

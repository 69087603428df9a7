/** A machine's terminals, each with a login shell. A terminal opens on its first input. */
import { homeOf } from '../../host/files/home.ts';
import { loginEnvironment, type Machine, type Process, Terminal } from '../../host/index.ts';
import { assert } from '../../kernel/index.ts';
import { defaultColumns, terminalNumber } from '../../lib/terminal/terminal-name.ts';
import { hangUp } from '../../shell/processes/hang-up.ts';
import { EndedPrograms } from '../../trace/ended-programs.ts';
import type { PromptRecord } from '../../trace/records.ts';
import type { Input } from './input.ts';
import { learnerView } from '../../host/files/laptop-files.ts';
import { startParameters } from '../../host/kernel-facts/index.ts';

interface Login {
  readonly terminal: Terminal;
  readonly shell: Process;
  /** The width for lines that have none of their own. */
  columns: number;
}

/** Whether a terminal closes when its shell exits. Any other gets a new shell. */
const isExtra = (name: string): boolean => (terminalNumber(name) ?? 1) > 1;

export class LoginTerminals {
  private readonly machine: Machine;
  private readonly logins = new Map<string, Login>();
  private readonly endedPrograms = new EndedPrograms();
  private readonly onReaped = (process: Process): void => this.endedPrograms.add(process);

  constructor(machine: Machine) {
    this.machine = machine;
  }

  receive(input: Extract<Input, { terminal: string }>): void {
    if (!this.machine.isOn) return;
    const name = input.terminal;
    const isKey = input.type === 'interrupt' || input.type === 'end-of-file';
    // A second Ctrl-D must not open the terminal that the first one closed.
    if (isKey && isExtra(name) && !this.logins.has(name)) return;
    const login = this.logins.get(name) ?? this.open(name);
    const { terminal } = login;
    if (input.type === 'line') {
      const what = input.text.trim().slice(0, 200);
      if (terminal.isAtPrompt && what !== '')
        this.machine.site.trace({ type: 'input', what, on: { terminal: name } });
      terminal.columns = input.columns ?? login.columns;
      terminal.line(input.text);
    } else if (input.type === 'resize') terminal.columns = login.columns = input.columns;
    else if (input.type === 'end-of-file') terminal.endOfFile();
    else if (input.hangsUp === true) hangUp(login.shell);
    else terminal.interrupt();
  }

  open(name: string): Login {
    const { machine } = this;
    const { role } = machine.description;
    const home = homeOf(role);
    const user = role === 'workstation' ? 'learner' : 'root';
    // A job may outlive its terminal, whose name a later one has.
    const isShown = (): boolean => !isExtra(name) || this.logins.get(name) === login;
    const terminal: Terminal = new Terminal(
      defaultColumns,
      // The nested object is not hashed.
      (text, isEcho) =>
        isShown() &&
        machine.site.trace({ type: 'terminal', terminal: name, text, source: { isEcho } }),
      (isAtPrompt) => isShown() && this.tracePrompt(name, login, isAtPrompt),
    );
    terminal.screen = name;
    const program = machine.programs.get('bash');
    assert(program, 'a machine must have a shell');
    startParameters(machine.files);
    const shell = machine.spawn({
      isUsers: true,
      program,
      args: ['-bash'],
      cwd: home,
      user,
      ...(role === 'workstation' && { files: learnerView(machine.files) }),
      env: loginEnvironment(user, home),
      stdin: terminal.input,
      stdout: terminal,
      tty: terminal,
    });
    machine.reapListeners.add(this.onReaped);
    const login: Login = { terminal, shell, columns: defaultColumns };
    this.logins.set(name, login);
    shell.onExit(() => {
      if (isExtra(name)) return this.close(name);
      if (!machine.isOn) return;
      terminal.write('\n');
      this.open(name);
    });
    return login;
  }

  /** Called when the machine halts. */
  closeAll(): void {
    for (const name of this.logins.keys()) if (isExtra(name)) this.close(name);
    this.logins.clear();
  }

  private close(name: string): void {
    const login = this.logins.get(name);
    if (login === undefined) return;
    this.logins.delete(name);
    login.terminal.input.close();
    const last = { status: 0, programs: this.endedPrograms.drain(login.shell) };
    const { site } = this.machine;
    site.trace({ type: 'prompt', terminal: name, isAtPrompt: true, isClosed: true, last });
  }

  /**
   * Traces a prompt with the last exit status and the programs that have ended since. Those are in
   * a nested object, which is not hashed.
   */
  private tracePrompt(name: string, { terminal, shell }: Login, isAtPrompt: boolean): void {
    const programs = isAtPrompt ? this.endedPrograms.drain(shell) : [];
    const place = isAtPrompt && this.placeOf(terminal.foreground[0], shell);
    const last = { status: terminal.status, programs, ...place };
    this.machine.site.trace({ type: 'prompt', terminal: name, isAtPrompt, last });
  }

  /** `sudo -i` and `docker run -it` show the prompt of another shell on the same terminal. */
  private placeOf(prompting: Process | undefined, login: Process): Partial<PromptRecord['last']> {
    if (prompting === undefined) return {};
    const { hasJobControl, user, container, cwd } = prompting;
    if (!hasJobControl || user !== login.user || container !== undefined)
      return { isOtherShell: true };
    return cwd === homeOf(this.machine.description.role) ? {} : { directory: cwd };
  }
}

/** The files of the world `borg-cell`, whose machines are both a cluster and a Borg cell. */
import { type FileTable, type Process, executable } from '../../host/index.ts';
import { packagedUnits } from '../../host/systemd/unit-file.ts';

export const ports = { borgmaster: 4000, borglet: 4001, meter: 4002 } as const;
export const pacePath = '/etc/borg/polls-per-second';
export const defaultPace = 2;
const machinesPath = '/etc/borg/machines';

export interface CellMachine {
  readonly name: string;
  readonly ip: string;
}

/** Returns the machines that run a Borglet. */
export const readCellMachines = ({ files }: Process): CellMachine[] =>
  [...(files.read(machinesPath) ?? '').matchAll(/^([\d.]+) (\S+)$/gm)].map(
    ([, ip = '', name = '']) => ({ ip, name }),
  );

const service = (name: string, description: string): FileTable => ({
  [`/usr/local/bin/${name}`]: executable(name),
  [`${packagedUnits}/${name}.service`]: `[Unit]
Description=${description}
After=network-online.target

[Service]
ExecStart=/usr/local/bin/${name}
Restart=always

[Install]
WantedBy=multi-user.target
`,
});

/** Returns the systemd units that start at boot on a node with this role. */
export const borgUnits = (role: string): string[] =>
  role === 'worker' ? ['borglet'] : ['borgmaster', 'call-meter'];

/** Returns the files that the model adds to a machine with this role. */
export function borgFiles(role: string, workers: readonly CellMachine[]): FileTable {
  if (role === 'worker') return service('borglet', 'Model of a Borglet');
  const list = { [machinesPath]: workers.map(({ ip, name }) => `${ip} ${name}\n`).join('') };
  if (role === 'workstation') return { ...list, '/usr/local/bin/cell': executable('cell') };
  return {
    ...list,
    [pacePath]: `${defaultPace}\n`,
    ...service('borgmaster', 'Model of a Borgmaster'),
    ...service('call-meter', 'Counts the calls of the Borgmaster and the API server'),
  };
}

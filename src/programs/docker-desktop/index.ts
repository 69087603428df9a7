/** Docker Desktop's part on the laptop of the world `desktop`. */
import type { Machine } from '../../host/index.ts';
import { activateDaemon } from '../docker/engine/daemon.ts';
import { desktopBackend } from './backend.ts';
import { shareDockerImages } from './shared-images.ts';

/** Starts Docker and the backend at every boot. A backend that is killed starts again. */
export function installDockerDesktop(laptop: Machine, kubeconfig: string): void {
  const program = desktopBackend(kubeconfig);
  const start = (): void =>
    laptop
      .spawn({ program, args: [`/opt/docker-desktop/bin/${program.name}`] })
      .onExit(({ endedBy }) => {
        if (laptop.isOn && endedBy !== undefined) start();
      });
  shareDockerImages(laptop);
  laptop.onBoot(activateDaemon);
  laptop.onBoot(start);
}

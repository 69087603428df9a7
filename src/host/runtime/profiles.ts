/**
 * Checks that a container's AppArmor and seccomp profiles exist on its machine, with containerd's
 * errors.
 *
 * Simplified (Pod security; note noEffect): A seccomp profile must exist on the node, but it blocks nothing,
 * because simulated programs make no system calls.
 */
import type { Files } from '../files/files.ts';
import { loadedProfiles } from '../kernel-facts/apparmor.ts';
import type { SecurityConfig } from './config.ts';

/** Returns an error message if a profile is missing. */
export function profileProblem(
  files: Files,
  { appArmorProfile: name, seccompPath: path, isPrivileged }: SecurityConfig = {},
): string | undefined {
  if (name !== undefined && !loadedProfiles(files).includes(name)) {
    return `failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found ${name}`;
  }
  if (path === undefined || isPrivileged === true || files.read(path) !== undefined)
    return undefined;
  return `failed to create containerd container: cannot load seccomp profile "${path}": open ${path}: no such file or directory`;
}

// Helpers that find programs and install missing ones on Debian.
import { spawnSync } from 'node:child_process'
import { accessSync, constants, existsSync } from 'node:fs'

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/** Runs a program with all its output on stderr, and returns whether it succeeded. */
export function run(program: string, args: string[]): boolean {
  return (
    spawnSync(program, args, { stdio: ['ignore', 2, 2], env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } })
      .status === 0
  )
}

/** Returns true if running as root on a system with `apt-get`. */
export const canInstallDebianPackages = (): boolean => process.getuid?.() === 0 && existsSync('/usr/bin/apt-get')

/**
 * Installs Debian packages. `title` is their display name. Failures are not reported: the caller looks for the program
 * afterwards.
 */
export function installDebianPackage(title: string, ...names: string[]): void {
  process.stderr.write(`No ${title} here: installing ${names.join(' and ')} ...\n`)
  if (run('apt-get', ['update', '-qq'])) run('apt-get', ['install', '-y', '-qq', '--no-install-recommends', ...names])
}

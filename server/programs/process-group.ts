import { spawnSync } from 'node:child_process'

export const IS_WINDOWS = process.platform === 'win32'

/** Signals the process group that `pid` leads, if it still exists. On Windows, it always kills the process tree. */
export function signalGroup(pid: number, signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
  try {
    if (IS_WINDOWS) spawnSync('taskkill', ['/T', '/F', '/PID', String(pid)], { windowsHide: true })
    else process.kill(-pid, signal)
  } catch {
    // The group has already ended.
  }
}

import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { StoreError } from './types.ts'

/** The process that holds the lock. The start time is needed because pids are reused, in containers on every start. */
interface Holder {
  readonly pid: number
  readonly startedAt: string | null
}

const heldHere = new Set<string>()

/** Returns an opaque string for the start time of a process, or null if it is unavailable (outside Linux). */
function processStartTime(pid: number): string | null {
  try {
    const bootId = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
    const status = readFileSync(`/proc/${pid}/stat`, 'utf8')
    // The start time is field 22. Count from the last parenthesis, because the command name may contain spaces and
    // parentheses.
    return `${bootId}:${status.slice(status.lastIndexOf(')') + 2).split(' ')[19]}`
  } catch {
    return null
  }
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'EPERM' // alive, but owned by another user
  }
}

function readHolder(file: string): Holder | null {
  try {
    const [pid, startedAt] = readFileSync(file, 'utf8').split('\n')
    return Number.isInteger(Number(pid)) && Number(pid) > 0
      ? { pid: Number(pid), startedAt: startedAt ? startedAt : null }
      : null
  } catch {
    return null
  }
}

function isHolding({ pid, startedAt }: Holder, file: string): boolean {
  if (!isAlive(pid)) return false
  const actualStart = processStartTime(pid)
  if (startedAt !== null && actualStart !== null) return startedAt === actualStart
  return pid !== process.pid || heldHere.has(file)
}

/**
 * Writes a lock file into the data directory and returns a function that removes it. Takes over a stale lock file, such
 * as one left by `kill -9`. The file exists only to give a clear error message: if two processes race, SQLite's own
 * file lock decides. Throws a `StoreError` with 'in-use', or a file system error.
 */
export function lockFolder(folder: string): () => void {
  const file = join(folder, 'netsplit.lock')
  const contents = `${process.pid}\n${processStartTime(process.pid) ?? ''}\n`
  const holder = readHolder(file)
  if (holder !== null && isHolding(holder, file)) {
    throw new StoreError('in-use', `The data folder ${folder} is in use by another Netsplit, process ${holder.pid}.`)
  }
  writeFileSync(file, contents)
  heldHere.add(file)
  return () => {
    heldHere.delete(file)
    if (readHolder(file)?.pid === process.pid) rmSync(file, { force: true })
  }
}

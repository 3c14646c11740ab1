// Closes what a test has opened, and only then deletes its folders: Windows cannot delete a file that is still open.
// What a test or a `beforeEach` registers is undone after that test, and anything else after the file.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, sep } from 'node:path'
import { listOpenFiles } from './processes.ts'

interface Scope {
  readonly closers: (() => unknown)[]
  readonly folders: string[]
}

let scope: Scope = { closers: [], folders: [] }

/** Registers a function that closes a store, a server or a page. For a process, it must wait for the exit. */
export function closeLater(close: () => unknown): void {
  scope.closers.push(close)
}

/** Creates an empty folder, which is deleted once everything has been closed. */
export function temporaryFolder(name = 'test'): string {
  const folder = mkdtempSync(join(tmpdir(), `netsplit-${name}-`))
  scope.folders.push(folder)
  return folder
}

/** Deletes a folder now. Throws if a file in it is still open, on Linux as well as on Windows. */
export function deleteFolder(folder: string): void {
  const openFiles = listOpenFiles().filter(path => path.startsWith(folder + sep))
  rmSync(folder, { recursive: true, force: true })
  if (openFiles.length > 0) throw new Error(`Windows could not delete these open files: ${openFiles.join(', ')}`)
}

/**
 * Starts a scope within the current one. The returned function ends it: it calls the closers, the latest first, and
 * deletes the folders. It continues after an error, and then rejects with the first.
 */
export function openCleanupScope(): () => Promise<void> {
  const outer = scope
  scope = { closers: [], folders: [] }
  const { closers, folders } = scope
  return async () => {
    scope = outer
    const errors: unknown[] = []
    for (const undo of [...closers.toReversed(), ...folders.map(folder => () => deleteFolder(folder))]) {
      try {
        await undo()
      } catch (error) {
        errors.push(error)
      }
    }
    if (errors.length > 0) throw errors[0]
  }
}

import { existsSync, mkdirSync } from 'node:fs'
import { dirname } from 'node:path'

/**
 * Creates a directory one level at a time. With `recursive`, `mkdirSync` hangs if the system returns ENOENT inside a
 * directory that exists. Returns false if the name was already taken, and throws any other error of the system.
 */
export function makeFolder(path: string): boolean {
  const parent = dirname(path)
  if (parent !== path && !existsSync(parent)) makeFolder(parent)
  try {
    mkdirSync(path)
    return true
  } catch (error) {
    if (existsSync(path)) return false
    throw error
  }
}

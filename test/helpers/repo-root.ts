import { resolve } from 'node:path'

/** The folder that holds package.json. */
export const REPO_ROOT = resolve(import.meta.dirname, '..', '..')

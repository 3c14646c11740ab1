import { existsSync, readFileSync, readdirSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { History, Operation, OperationStatus } from '#shared/consistency/history.ts'
import { models } from '#shared/consistency/models/index.ts'
import type { Json } from '#shared/util/json.ts'
import { outsideFolder } from './outside.ts'

/** Parses a `history/1` file without validation. Only for files that are known to be valid. */
export function loadHistory(text: string): History {
  const { model, ops } = JSON.parse(text) as {
    model: History['model']
    ops: {
      id: number
      client: number
      f: string
      key?: string
      arg?: Json
      status: OperationStatus
      call: number
      ret: number | null
      result?: Json
    }[]
  }
  const operations = ops.map(({ id, client, f, key, arg, status, call, ret, result }): Operation => ({
    id,
    client,
    f,
    key: key ?? null,
    arg: arg ?? null,
    status,
    call,
    ret,
    result,
  }))
  return { model, operations: operations.sort((a, b) => a.call - b.call) }
}

/** An external history file. */
export interface OutsideFile {
  /** The path relative to the directory, such as `porcupine/etcd_000.json`. */
  name: string
  text: string
  expected: { linearizable?: boolean }
  model: { type: string; init: Json }
}

/**
 * Returns all files with a known linearizability verdict and a registered model, sorted by name. Returns none if the
 * directory is absent, so guard tests with `needs('histories')`.
 */
export function outsideHistories(): OutsideFile[] {
  const folder = outsideFolder()
  if (!existsSync(folder)) return []
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile() && entry.name.endsWith('.json'))
    .map(entry => join(entry.parentPath, entry.name))
    .sort()
    .map((path): OutsideFile => {
      const text = readFileSync(path, 'utf8')
      const { expected, model } = JSON.parse(text) as Pick<OutsideFile, 'expected' | 'model'>
      return { name: relative(folder, path), text, expected, model }
    })
    .filter(({ expected, model }) => expected.linearizable !== undefined && Object.hasOwn(models, model.type))
}

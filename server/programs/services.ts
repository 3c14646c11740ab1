// Maelstrom's services, which a node addresses by name. They never fail, and no network fault reaches them.
// See https://github.com/jepsen-io/maelstrom/blob/main/doc/services.md

import { formatJson, jsonKey } from '#shared/consistency/json.ts'
import type { Rng } from '#shared/sim/model/types.ts'
import { sameJson } from '#shared/util/json.ts'
import type { Json } from '#shared/util/json.ts'
import { KEY_MISSING, NOT_SUPPORTED, PRECONDITION_FAILED } from './protocol.ts'
import type { Body } from './protocol.ts'

/** Returns the reply to a node's request, without `in_reply_to`. */
export type Service = (sender: string, request: Body) => Body

const error = (code: number, text: string): Body => ({ type: 'error', code, text })

/**
 * Creates a key-value store whose updates are numbered from 1. `chooseVersion` selects the state that a read sees, from
 * the last one that its sender has seen to the latest. Any such choice is sequentially consistent (Lamport, 1979).
 */
function createStore(chooseVersion: (seen: number, latest: number) => number): Service {
  const updatesByKey = new Map<string | number, { version: number; value: Json }[]>()
  const seenBySender = new Map<string, number>()
  let latest = 0
  return (sender, { type, key, value = null, from = null, to = null, create_if_not_exists: mayCreate }) => {
    const version = type === 'read' ? chooseVersion(seenBySender.get(sender) ?? 0, latest) : latest
    seenBySender.set(sender, version)
    const updates = updatesByKey.get(jsonKey(key)) ?? []
    const current = updates.findLast(update => update.version <= version)?.value
    const store = (next: Json): Body => {
      updates.push({ version: ++latest, value: next })
      updatesByKey.set(jsonKey(key), updates)
      seenBySender.set(sender, latest)
      return { type: `${type}_ok` }
    }

    if (type === 'write') return store(value)
    if (type !== 'read' && type !== 'cas') return error(NOT_SUPPORTED, 'expected read, write or cas')
    if (current === undefined)
      return type === 'cas' && mayCreate === true ? store(to) : error(KEY_MISSING, 'key does not exist')
    if (type === 'read') return { type: 'read_ok', value: current }
    if (sameJson(current, from)) return store(to)
    return error(PRECONDITION_FAILED, `current value ${formatJson(current)} is not ${formatJson(from)}`)
  }
}

/** Creates the services of one run, by name. */
export function createServices(rng: Rng): ReadonlyMap<string, Service> {
  let readCount = 0
  let timestamp = 0
  return new Map<string, Service>([
    ['lin-kv', createStore((_seen, latest) => latest)],
    ['seq-kv', createStore((seen, latest) => rng.between('version', String(readCount++), seen, latest))],
    [
      'lin-tso',
      (_sender, { type }) => (type === 'ts' ? { type: 'ts_ok', ts: timestamp++ } : error(NOT_SUPPORTED, 'expected ts')),
    ],
  ])
}

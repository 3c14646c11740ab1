// Maelstrom's services, which a node addresses by name. They never fail, and no network fault reaches them.
// See https://github.com/jepsen-io/maelstrom/blob/main/doc/services.md

import { formatJson, jsonKey } from '#shared/consistency/json.ts'
import type { Rng } from '#shared/sim/model/types.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import { sameJson } from '#shared/util/json.ts'
import type { Json } from '#shared/util/json.ts'
import { KEY_MISSING, NOT_SUPPORTED, PRECONDITION_FAILED } from './protocol.ts'
import type { Body } from './protocol.ts'

interface ServiceResult {
  /** Without `in_reply_to`. */
  reply: Body
  /**
   * The id of the message whose update this request has missed. A read has then returned an older value. A write has
   * replaced a value that is newer than the one which its sender had read.
   */
  missedId?: number | undefined
}

/** Handles the request in the message `id` of the node `from`. */
export type Service = (message: { id: number; from: string }, request: Body) => ServiceResult

interface Register {
  updates: { version: number; value: Json; messageId: number }[]
  /** The version at which each node last accessed it, from that node's first read on. */
  accessedAt: Map<string, number>
}

const error = (code: number, text: string): ServiceResult => ({ reply: { type: 'error', code, text } })

/**
 * Creates a key-value store whose updates are numbered from 1. `chooseVersion` selects the state that a read sees, from
 * the last one that its sender has seen to the latest. Any such choice is sequentially consistent (Lamport, 1979).
 */
function createStore(chooseVersion: (seen: number, latest: number) => number): Service {
  const registers = new Map<string | number, Register>()
  const seenBySender = new Map<string, number>()
  let latest = 0
  return (
    { id, from: sender },
    { type, key, value = null, from = null, to = null, create_if_not_exists: mayCreate },
  ) => {
    const { updates, accessedAt } = getOrInsert(registers, jsonKey(key), () => ({ updates: [], accessedAt: new Map() }))
    const version = type === 'read' ? chooseVersion(seenBySender.get(sender) ?? 0, latest) : latest
    seenBySender.set(sender, version)
    if (type === 'read') accessedAt.set(sender, version)
    const current = updates.findLast(update => update.version <= version)?.value
    const last = updates.at(-1)
    const missedId = last && last.version > (accessedAt.get(sender) ?? Infinity) ? last.messageId : undefined
    const store = (next: Json): ServiceResult => {
      updates.push({ version: ++latest, value: next, messageId: id })
      seenBySender.set(sender, latest)
      if (accessedAt.has(sender)) accessedAt.set(sender, latest)
      return { reply: { type: `${type}_ok` } }
    }

    const keyMissing = error(KEY_MISSING, 'key does not exist')
    if (type === 'read')
      return { reply: current === undefined ? keyMissing.reply : { type: 'read_ok', value: current }, missedId }
    if (type === 'write') return { ...store(value), missedId }
    if (type !== 'cas') return error(NOT_SUPPORTED, 'expected read, write or cas')
    if (current === undefined) return mayCreate === true ? store(to) : keyMissing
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
      (_message, { type }) =>
        type === 'ts' ? { reply: { type: 'ts_ok', ts: timestamp++ } } : error(NOT_SUPPORTED, 'expected ts'),
    ],
  ])
}

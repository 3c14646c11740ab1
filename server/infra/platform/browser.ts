// `#platform` in a Web Worker: see `node.ts`. The demo class never leaves its browser tab, so its secrets protect
// nothing and are not hashed, and nobody collects its metrics.

import { missionRegistry } from '#shared/missions/registry.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type * as node from './node.ts'

/** A conservative estimate, because browsers do not tell a worker its limit. */
const HEAP_BYTES_MAX = 1_000_000_000
const SECRET_BYTES = 12
const STUDENT_ID_BYTES = 6

const randomHex = (bytes: number): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), byte => byte.toString(16).padStart(2, '0')).join('')

/** Messages give a new task without the minimum delay of a timer. */
const turns = new MessageChannel()
const waitingForTurn: (() => void)[] = []
turns.port1.onmessage = () => waitingForTurn.shift()?.()

export const nextTurn = (): Promise<void> =>
  new Promise(resolve => {
    waitingForTurn.push(resolve)
    turns.port2.postMessage(null)
  })

export const sleep: typeof node.sleep = ms =>
  new Promise(resolve => {
    setTimeout(resolve, ms)
  })

export const unref: typeof node.unref = timer => timer

/** Holds only the missions that the demo class has asked for. */
export const missions: { [id: string]: Mission } = {}

export const loadMission: typeof node.loadMission = async id => {
  const entry = Object.hasOwn(missionRegistry, id) ? missionRegistry[id] : undefined
  if (entry !== undefined) missions[id] ??= await entry.load()
}

/** Compares plain JSON values whose keys are in the same order. */
export const isDeepStrictEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

export const logger: typeof node.logger = { debug() {}, info() {}, warn: console.warn, error: console.error }
export const inputsCounter: Pick<typeof node.inputsCounter, 'inc'> = { inc() {} }

export const newSecret: typeof node.newSecret = () => randomHex(SECRET_BYTES)
export const newSeed: typeof node.newSeed = () => Number.parseInt(randomHex(4), 16)
export const hashSecret: typeof node.hashSecret = secret => secret
export const matchesHash: typeof node.matchesHash = (secret, hash) => secret === hash
export const deriveKeys: typeof node.deriveKeys = secret => ({ coInstructor: `c${secret}`, projector: `p${secret}` })
export const studentIdOf: typeof node.studentIdOf = token => token.slice(0, STUDENT_ID_BYTES * 2)
export const newSeatToken: typeof node.newSeatToken = () => {
  const id = randomHex(STUDENT_ID_BYTES)
  return { id, token: `${id}.${newSecret()}` }
}

export const byteLength: typeof node.byteLength = text => new TextEncoder().encode(text).length
export const heapBytesMax: typeof node.heapBytesMax = () => HEAP_BYTES_MAX

export const gzip: typeof node.gzip = async chunks => {
  const parts: string[] = []
  for await (const chunk of chunks) parts.push(chunk)
  const compressed = new Blob(parts).stream().pipeThrough(new CompressionStream('gzip'))
  return new Uint8Array(await new Response(compressed).arrayBuffer())
}

// A running hash of a run's facts, which a replay compares with the recorded value to detect divergence. The hash
// ignores the order of object keys and survives a round trip through JSON. It runs on every fact, so common kinds of
// facts have hand-written paths and key hashes are cached.

import { diffDisk } from './disk.ts'
import type { Disk } from './disk.ts'
import { finalizeHash, hashOneOffText, hashText, mix } from './hash.ts'
import type { Fact } from '../model/facts.ts'

/** Type tags, added to the hash state before a value so that values of different types hash differently. */
const TAG_INT32 = 0x77686f6c
const TAG_LARGE_INT = 0x6c617267
const TAG_FRACTION = 0x62726f6b
const TAG_STRING = 0x74657874
const TAG_BOOLEAN = 0x74727574
const TAG_NULL = 0x6e756c6c
const TAG_ARRAY = 0x6c697374
const TAG_OBJECT = 0x6f626a65

/** An object's keys with their hashes, and the precomputed contribution of its `kind`. */
interface KeyLayout {
  keys: string[]
  hashes: number[]
  kindPart: number
}
type LayoutCache = Map<string, KeyLayout>
/**
 * The keys first seen for each kind of message, action and fact, cached to avoid a hash lookup per key. The caches
 * never affect a result.
 */
const messageLayouts: LayoutCache = new Map()
const actionLayouts: LayoutCache = new Map()
const factLayouts: LayoutCache = new Map()
const LAYOUTS_MAX = 256
const NO_LAYOUT: KeyLayout = { keys: [], hashes: [], kindPart: 0 }
const KIND = hashText('kind')

function cacheLayout(layouts: LayoutCache, kind: string, value: object): KeyLayout {
  const keys = Object.keys(value)
  const layout = { keys, hashes: keys.map(hashText), kindPart: finalizeHash(mixValue(KIND, kind)) }
  if (layouts.size >= LAYOUTS_MAX) layouts.clear()
  layouts.set(kind, layout)
  return layout
}

/**
 * Mixes an object into `h`. `layout` predicts its keys. The hashes of the entries are summed, because a store may
 * return the keys in another order.
 */
function mixObject(h: number, value: object, layout: KeyLayout): number {
  const { keys, hashes, kindPart } = layout
  const ownKeys = Object.keys(value)
  let sum = kindPart
  for (let index = 0; index < ownKeys.length; index++) {
    const key = ownKeys[index] as string
    if (key === 'kind' && layout !== NO_LAYOUT) continue
    const hash = index < keys.length && keys[index] === key ? (hashes[index] as number) : hashText(key)
    const part = (value as { readonly [key: string]: unknown })[key]
    // Skip undefined values, which disappear when the world is serialised as JSON.
    if (part !== undefined) sum = (sum + finalizeHash(mixValue(hash, part))) | 0
  }
  return mix(h + TAG_OBJECT, sum)
}

function mixWithLayout(h: number, value: { readonly kind: string }, layouts: LayoutCache): number {
  return mixObject(h, value, layouts.get(value.kind) ?? cacheLayout(layouts, value.kind, value))
}

/** A faster `mixValue` for messages. */
export function mixMessage(h: number, message: { readonly kind: string }): number {
  return mixWithLayout(h, message, messageLayouts)
}

/** A faster `mixValue` for actions. */
export function mixAction(h: number, action: { readonly kind: string }): number {
  return mixWithLayout(h, action, actionLayouts)
}

/** Mixes a plain JSON value into `h`, including its structure, keys and values. */
export function mixValue(h: number, value: unknown): number {
  switch (typeof value) {
    case 'number':
      return (value | 0) === value
        ? mix(h + TAG_INT32, value)
        : Number.isInteger(value)
          ? mix(mix(h + TAG_LARGE_INT, value | 0), Math.floor(value / 4_294_967_296))
          : mix(h + TAG_FRACTION, hashText(String(value)))
    case 'string':
      return mix(h + TAG_STRING, hashText(value))
    case 'boolean':
      return mix(h + TAG_BOOLEAN, value ? 1 : 0)
    case 'object': {
      if (value === null) return mix(h, TAG_NULL)
      if (!Array.isArray(value)) return mixObject(h, value, NO_LAYOUT)
      h = mix(h + TAG_ARRAY, value.length)
      for (let i = 0; i < value.length; i++) h = mixValue(h, value[i])
      return h
    }
    default:
      return h
  }
}

function mixNumbers(h: number, list: readonly number[]): number {
  h = mix(h, list.length)
  for (let i = 0; i < list.length; i++) h = mix(h, list[i] as number)
  return h
}

/** Hashes the fields that all facts share. */
function mixCommonFields(
  kind: number,
  n: number,
  atMs: number,
  node: string | null,
  before: readonly number[],
  because: readonly number[],
): number {
  const h = mix(mix(mix(kind, n), atMs), node === null ? 0 : hashText(node))
  return mixNumbers(mixNumbers(h, before), because)
}

const STORED = hashText('stored')
const SENT = hashText('sent')
const DELIVERED = hashText('delivered')
const ACTED = hashText('acted')
const TIMER = hashText('timer')

function mixFact(fact: Fact, previousDisk: Disk): number {
  switch (fact.kind) {
    // The common kinds, nine tenths of a round, are hashed by hand. Each case reads its own fields, so that the
    // JavaScript engine sees one object shape per access. A message id is hashed only once, when it is sent.
    case 'sent':
      return mixNumbers(
        mixMessage(
          mix(
            mixCommonFields(SENT, fact.n, fact.atMs, fact.node, fact.before, fact.because),
            hashOneOffText(fact.message),
          ),
          fact.body,
        ),
        fact.arrivals,
      )
    // The `sent` fact already covers the body.
    case 'delivered':
      return mix(
        mix(
          mix(mixCommonFields(DELIVERED, fact.n, fact.atMs, fact.node, fact.before, fact.because), hashText(fact.from)),
          fact.inboxNumber,
        ),
        fact.copy,
      )
    case 'acted':
      return mixAction(
        mix(
          mixCommonFields(ACTED, fact.n, fact.atMs, fact.node, fact.before, fact.because),
          fact.rule === null ? 1 : hashText(fact.rule),
        ),
        fact.action,
      )
    // Hash only the change since the node's previous `stored` fact, so that a growing log is not rehashed each time.
    case 'stored':
      return mixValue(
        mixCommonFields(STORED, fact.n, fact.atMs, fact.node, fact.before, fact.because),
        diffDisk(previousDisk, fact.disk as Disk),
      )
    case 'timer':
      return mix(
        mix(mixCommonFields(TIMER, fact.n, fact.atMs, fact.node, fact.before, fact.because), hashText(fact.name)),
        fact.dueMs,
      )
    default:
      return mixWithLayout(0, fact, factLayouts)
  }
}

/**
 * Mixes a fact into a running digest of two 32-bit words, in place. Two runs that differ in one fact collide with a
 * probability of about 2^-32, which detects divergence but not forgery. For a `stored` fact, `previousDisk` is the disk
 * in the node's previous `stored` fact, or empty if there is none.
 */
export function digestFact(digest: [number, number], fact: Fact, previousDisk: Disk = {}): void {
  const h = mixFact(fact, previousDisk)
  digest[0] = mix(digest[0], h) >>> 0
  digest[1] = finalizeHash(digest[1] ^ Math.imul(h, 0x9e3779b1)) >>> 0
}

/** Formats a digest as sixteen hexadecimal digits. */
export function digestHex(digest: readonly [number, number]): string {
  return digest[0].toString(16).padStart(8, '0') + digest[1].toString(16).padStart(8, '0')
}

/** Computes the running digest from a sequence of facts alone, without a simulation. */
export class FactsDigest {
  readonly #digest: [number, number] = [0, 0]
  readonly #previousDisks = new Map<string, Disk>()

  observe(fact: Fact): void {
    digestFact(this.#digest, fact, fact.kind === 'stored' ? this.#previousDisks.get(fact.node) : undefined)
    if (fact.kind === 'stored') this.#previousDisks.set(fact.node, fact.disk as Disk)
  }

  get hex(): string {
    return digestHex(this.#digest)
  }
}
